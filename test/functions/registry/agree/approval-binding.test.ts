import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { answerProposal } from "../../../../functions/registry/agree/answer-proposal.ts";
import { writeCorrection } from "../../../../functions/registry/correct-record.ts";
import { passSeat } from "../../../../functions/registry/pass-seat.ts";
import { showRegistry } from "../../../../functions/registry/show/show-registry.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { actorIn } from "../../../../functions/platform/pure/permissions.ts";
import { seatVisit, visitBy } from "../../../support/a-request.ts";
import { anAuthenticator } from "../../../support/an-authenticator.ts";
import { signedIn } from "../../../support/invented.ts";
import { type StoredWorld, storedWorld } from "../../../support/stored-fixture.ts";
import { registryForms } from "../registry-forms.ts";

let world: StoredWorld;
let forms: ReturnType<typeof registryForms>;
beforeEach(async () => {
  world = await storedWorld();
  forms = registryForms(world);
});
afterEach(() => world.close());

const hoa = signedIn("hoa").person;
const newcomer = { name: "Lê Mới", email: "moi@vca.example" };
const own = { email: "quan@elsewhere.example" };
const lapsed = "thông tin đã thay đổi";
const proposeHoa = () => forms.handOver("admin", "chairman", "chu-tich", hoa);
const approveFirst = (personId: string) =>
  answerProposal(world)(seatVisit(world.mailedTokens("seat", personId)[0]!, { answer: "agreed" }));

describe("a proposal for the chairman's seat lapses when", () => {
  const changes: Record<string, () => Promise<unknown>> = {
    "the administrator changes the address": () => forms.correct("admin", "hoa", own),
    "a provincial reviewer changes the address": () => forms.correct("lan", "hoa", own),
    "the name changes": () => forms.correct("admin", "hoa", { name: "Trần Khác" }),
    "the address changes and changes back": async () => {
      await forms.correct("admin", "hoa", own);
      await forms.correct("admin", "hoa", hoa);
    },
    "a registry file changes the address": () =>
      world.registry.load(RegistryFile.parse({ people: [{ ...hoa, ...own }] })),
    "a registry file renames the leaver": () =>
      world.registry.load(
        RegistryFile.parse({ people: [{ ...signedIn("chu-tich").person, name: "Tên Khác" }] }),
      ),
  };
  it.each(Object.entries(changes))("%s after the page was shown", async (_name, change) => {
    await proposeHoa();
    expect(await forms.page("chu-tich")).toContain("Y Hoa, hoa@poko.example");
    await change();
    await forms.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
    expect(await forms.page("chu-tich")).toContain(lapsed);
    const registry = await showRegistry(world)(visitBy(signedIn("admin")));
    expect(String(registry.body)).not.toContain('id="proposals"');
  });

  it("a newcomer is put on record and readdressed", async () => {
    await forms.handOver("admin", "chairman", "chu-tich", newcomer);
    await forms.appoint("lan", "officer", newcomer, "htx-kon-tum");
    await forms.correct("lan", (await world.registry.personByEmail(newcomer.email))!.id, own);
    await forms.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  });

  it("the proposed address becomes another person's", async () => {
    await forms.handOver("admin", "chairman", "chu-tich", newcomer);
    await forms.correct("admin", "hoa", newcomer);
    expect(await forms.page("chu-tich")).toContain(lapsed);
  });

  it("the address changes while the approval is being written", async () => {
    await proposeHoa();
    const handOver: typeof world.registry.handOver = async (...change) => {
      await forms.correct("admin", "hoa", own);
      await world.registry.handOver(...change);
    };
    const racing = registryForms({ ...world, registry: { ...world.registry, handOver } });
    await racing.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  });
});

it("a lapsed appointment can be proposed again on the same day", async () => {
  await forms.appoint("admin", "chairman", hoa);
  await forms.correct("admin", "hoa", own);
  await forms.correct("admin", "hoa", hoa);
  await approveFirst("chu-tich");
  expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  await forms.appoint("admin", "chairman", hoa);
  await forms.answer("chu-tich", "agreed");
  expect(await forms.holders("chairman")).toEqual(["chu-tich", "hoa"]);
  expect(await forms.differences()).toEqual([]);
});

it("the approver is warned when the address is the proposer's own mailbox", async () => {
  const alias = { ...hoa, email: "admin+hoa@vca.example" };
  await forms.correct("admin", "hoa", alias);
  await forms.handOver("admin", "chairman", "chu-tich", alias);
  expect(await forms.page("chu-tich")).toContain("hộp thư của người đề nghị");
});

it("a passkey that was added at another address does not follow the person into a seat", async () => {
  const addPasskey = async (name: string) => {
    const made = anAuthenticator().makes("Y2hhbGxlbmdl");
    expect(await world.passkeys.add({ personId: "hoa", name }, made, "Y2hhbGxlbmdl")).toBe(true);
  };
  await forms.correct("admin", "hoa", own);
  await addPasskey("planted");
  await forms.correct("admin", "hoa", hoa);
  world.setNow("2022-10-11T03:00:00.000Z");
  await addPasskey("her own");
  await proposeHoa();
  await forms.answer("chu-tich", "agreed");
  expect(await forms.holders("chairman")).toEqual(["hoa"]);
  expect((await world.passkeys.of("hoa")).map(({ name }) => name)).toEqual(["her own"]);
});

it("a registry file gives a deciding seat at the address that it names", async () => {
  await forms.correct("admin", "hoa", own);
  for (const from of ["2023-01-01", "2028-01-01"]) {
    await forms.loadSeat("chairman", hoa, { from });
    expect(await world.registry.person("hoa")).toEqual(hoa);
  }
});

it("an ending shows the last day that its approval will record", async () => {
  await forms.end("admin", "desk", "desk", "2022-10-09");
  world.setNow("2022-10-13T03:00:00.000Z");
  expect(await forms.page("desk")).toContain("12/10/2022");
});

describe("a correction", () => {
  it("lapses when the person has gained another guarded seat", async () => {
    await forms.correct("admin", "council-2", own);
    await forms.handOver("admin", "chairman", "chu-tich", signedIn("council-2").person);
    await forms.answer("chu-tich", "agreed");
    await approveFirst("council-3");
    expect(await world.registry.person("council-2")).toEqual(signedIn("council-2").person);
  });

  it("needs approval for a seat that has not begun", async () => {
    await forms.loadSeat("chairman", hoa, { from: "2023-01-01" });
    await expect(forms.correct("lan", "hoa", own)).rejects.toMatchObject({ name: "Forbidden" });
    await forms.correct("admin", "hoa", own);
    expect(await world.registry.person("hoa")).toEqual(hoa);
    await forms.answer("chu-tich", "agreed");
    expect(await world.registry.person("hoa")).toMatchObject(own);
    expect(await forms.differences()).toEqual([]);
  });

  it("is refused when the seat is approved while it is being written", async () => {
    await proposeHoa();
    const keep: typeof world.registry.keep = async (...change) => {
      await forms.answer("chu-tich", "agreed");
      await world.registry.keep(...change);
    };
    const racing = registryForms({ ...world, registry: { ...world.registry, keep } });
    await expect(racing.correct("admin", "hoa", own)).rejects.toMatchObject({ name: "StaleWrite" });
    expect(await world.registry.person("hoa")).toEqual(hoa);
  });
});

describe("verify seats reports what earlier releases allowed:", () => {
  const report = [expect.stringContaining("the approved address is hoa@poko.example")];

  it("a seat that passed to another address than the proposed one", async () => {
    await proposeHoa();
    await forms.correct("admin", "hoa", own);
    const { person, seats } = signedIn("chu-tich");
    const [proposal] = await world.seatChanges.waiting();
    await passSeat(world)({
      holding: { person, role: seats[0]! },
      next: { ...hoa, ...own },
      signsAs: "own",
      actor: actorIn(seats[0]!),
      givenBy: ["admin"],
      proposal: proposal!,
      occasion: proposal!.id,
    });
    expect(await forms.differences()).toEqual(report);
  });

  it("a future holder who was readdressed without approval", async () => {
    await forms.loadSeat("chairman", hoa, { from: "2023-01-01" });
    await writeCorrection(world)(
      { was: hoa, now: { ...hoa, ...own }, by: "Trần Quản", reason: "Đổi hộp thư", occasion: "1" },
      { actor: actorIn(signedIn("admin").seats[0]!) },
    );
    expect(await forms.differences()).toEqual(report);
  });
});
