// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { saveCorrection } from "#functions/registry/people/correct-record.ts";
import { handOverSeat } from "#functions/registry/seats/hand-over/hand-over-seat.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
});
afterEach(() => deps.close());

const hoa = signedInAs("hoa").person;
const newcomer = { name: "Lê Mới", email: "moi@vca.example" };
const proposersAddress = { email: "quan@elsewhere.example" };
const lapsedNotice = "thông tin đã thay đổi";
const proposeHoa = () => forms.handOver("admin", "chairman", "chu-tich", hoa);
const approveFirst = (personId: string) =>
  answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", personId)[0]!, { answer: "agreed" }));

describe("a proposal for the chairman's seat lapses when", () => {
  const changes: Record<string, () => Promise<unknown>> = {
    "the administrator changes the address": () => forms.correct("admin", "hoa", proposersAddress),
    "a provincial reviewer changes the address": () => forms.correct("lan", "hoa", proposersAddress),
    "the name changes": () => forms.correct("admin", "hoa", { name: "Trần Khác" }),
    "the address changes and changes back": async () => {
      await forms.correct("admin", "hoa", proposersAddress);
      await forms.correct("admin", "hoa", hoa);
    },
    "a registry file changes the address": () =>
      deps.importRegistryFile(RegistryFile.parse({ people: [{ ...hoa, ...proposersAddress }] })),
    "a registry file renames the leaver": () =>
      deps.importRegistryFile(RegistryFile.parse({ people: [{ ...signedInAs("chu-tich").person, name: "Tên Khác" }] })),
  };
  it.each(Object.entries(changes))("%s after the page was shown", async (_name, change) => {
    await proposeHoa();
    expect(await forms.proposalHtml("chu-tich")).toContain("Y Hoa, hoa@poko.example");
    await change();
    await forms.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
    expect(await forms.proposalHtml("chu-tich")).toContain(lapsedNotice);
    const registry = await showRegistry(deps, aSignedInRequest(signedInAs("admin")));
    expect(String(registry.body)).not.toContain('id="proposals"');
  });

  it("its proposer hands over the seat in which he proposed it", async () => {
    await proposeHoa();
    const [role] = signedInAs("admin").seats;
    const holding = { person: signedInAs("admin").person, role: role! };
    const next = { id: "le-moi", ...newcomer };
    await handOverSeat(deps, {
      holding,
      next,
      signsAs: undefined,
      givenBy: [],
      occasion: "handover",
      actor: actorFromSeat(role!),
    });
    await forms.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
    expect(await forms.proposalHtml("chu-tich")).toContain(lapsedNotice);
  });

  it("a newcomer is registered and their address is then changed", async () => {
    await forms.handOver("admin", "chairman", "chu-tich", newcomer);
    await forms.appoint("lan", "officer", newcomer, "htx-kon-tum");
    await forms.correct("lan", (await deps.registry.findPersonByEmail(newcomer.email))!.id, proposersAddress);
    await forms.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  });

  it("the proposed address becomes another person's", async () => {
    await forms.handOver("admin", "chairman", "chu-tich", newcomer);
    await forms.correct("admin", "hoa", newcomer);
    expect(await forms.proposalHtml("chu-tich")).toContain(lapsedNotice);
  });

  it("the address changes while the approval is being written", async () => {
    await proposeHoa();
    const handOverSeat: typeof deps.registry.handOverSeat = async (...change) => {
      await forms.correct("admin", "hoa", proposersAddress);
      await deps.registry.handOverSeat(...change);
    };
    const racing = registryFormDriver({ ...deps, registry: { ...deps.registry, handOverSeat } });
    await racing.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  });
});

it("a lapsed appointment can be proposed again on the same day", async () => {
  await forms.appoint("admin", "chairman", hoa);
  await forms.correct("admin", "hoa", proposersAddress);
  await forms.correct("admin", "hoa", hoa);
  await approveFirst("chu-tich");
  expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  await forms.appoint("admin", "chairman", hoa);
  await forms.answer("chu-tich", "agreed");
  expect(await forms.holders("chairman")).toEqual(["chu-tich", "hoa"]);
  expect(await forms.seatLogDifferences()).toEqual([]);
});

it("the approver is warned when the address is the proposer's own mailbox", async () => {
  const alias = { ...hoa, email: "admin+hoa@vca.example" };
  await forms.correct("admin", "hoa", alias);
  await forms.handOver("admin", "chairman", "chu-tich", alias);
  expect(await forms.proposalHtml("chu-tich")).toContain("hộp thư của người đề nghị");
});

it("a passkey added under another address is removed when the person takes a seat", async () => {
  const addPasskey = async (name: string) => {
    const credential = anAuthenticator().register("Y2hhbGxlbmdl");
    expect(await deps.passkeys.register({ personId: "hoa", name }, credential, "Y2hhbGxlbmdl")).toBe(true);
  };
  await forms.correct("admin", "hoa", proposersAddress);
  await addPasskey("planted");
  await forms.correct("admin", "hoa", hoa);
  deps.setNow("2022-10-11T03:00:00.000Z");
  await addPasskey("her own");
  await proposeHoa();
  await forms.answer("chu-tich", "agreed");
  expect(await forms.holders("chairman")).toEqual(["hoa"]);
  expect((await deps.passkeys.listByPerson("hoa")).map(({ name }) => name)).toEqual(["her own"]);
});

it("a registry file that grants a decision-making seat restores the address that it names", async () => {
  await forms.correct("admin", "hoa", proposersAddress);
  for (const from of ["2023-01-01", "2028-01-01"]) {
    await forms.loadSeat("chairman", hoa, { from });
    expect(await deps.registry.findPerson("hoa")).toMatchObject(hoa);
  }
});

it("a proposal to end a role shows the last day that its approval will record", async () => {
  await forms.end("admin", "desk", "desk", "2022-10-09");
  deps.setNow("2022-10-13T03:00:00.000Z");
  expect(await forms.proposalHtml("desk")).toContain("12/10/2022");
});

describe("a correction", () => {
  it("lapses when the person has gained another guarded seat", async () => {
    await forms.correct("admin", "council-2", proposersAddress);
    await forms.handOver("admin", "chairman", "chu-tich", signedInAs("council-2").person);
    await forms.answer("chu-tich", "agreed");
    await approveFirst("council-3");
    expect(await deps.registry.findPerson("council-2")).toMatchObject(signedInAs("council-2").person);
  });

  it("needs approval for a seat that has not begun", async () => {
    await forms.loadSeat("chairman", hoa, { from: "2023-01-01" });
    await expect(forms.correct("lan", "hoa", proposersAddress)).rejects.toMatchObject({
      name: "Forbidden",
    });
    await forms.correct("admin", "hoa", proposersAddress);
    expect(await deps.registry.findPerson("hoa")).toMatchObject(hoa);
    await forms.answer("chu-tich", "agreed");
    expect(await deps.registry.findPerson("hoa")).toMatchObject(proposersAddress);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("needs an approval when the seat is approved while it is being written", async () => {
    await proposeHoa();
    const saveEdit: typeof deps.registry.saveEdit = async (...change) => {
      await forms.answer("chu-tich", "agreed");
      await deps.registry.saveEdit(...change);
    };
    const racing = registryFormDriver({ ...deps, registry: { ...deps.registry, saveEdit } });
    const reply = await racing.correct("admin", "hoa", proposersAddress);
    expect(reply.headers?.["location"]).toContain("?proposed=");
    expect(await deps.registry.findPerson("hoa")).toMatchObject(hoa);
  });
});

describe("verify seats reports what earlier releases allowed:", () => {
  const report = [expect.stringContaining("the approved address is hoa@poko.example")];

  it("a seat that passed to another address than the proposed one", async () => {
    await proposeHoa();
    await forms.correct("admin", "hoa", proposersAddress);
    const { person, seats } = signedInAs("chu-tich");
    const [proposal] = await deps.seatChanges.listPending();
    await handOverSeat(deps, {
      holding: { person, role: seats[0]! },
      next: { ...hoa, ...proposersAddress },
      signsAs: "own",
      actor: actorFromSeat(seats[0]!),
      givenBy: ["admin"],
      proposal: proposal!,
      occasion: proposal!.id,
    });
    expect(await forms.seatLogDifferences()).toEqual(report);
  });

  it("a future holder whose address was changed without approval", async () => {
    await forms.loadSeat("chairman", hoa, { from: "2023-01-01" });
    await saveCorrection(
      deps,
      {
        was: hoa,
        now: { ...hoa, ...proposersAddress },
        by: "Trần Quản",
        reason: "Đổi hộp thư",
        occasion: "1",
      },
      { actor: actorFromSeat(signedInAs("admin").seats[0]!) },
    );
    expect(await forms.seatLogDifferences()).toEqual(report);
  });
});

describe("the link to an answered proposal", () => {
  it("shows the answer until its reader's address changes", async () => {
    await proposeHoa();
    await approveFirst("chu-tich");
    const open = () => answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", "chu-tich")[0]!));
    expect((await open()).status).toBe(200);

    const moved = { ...signedInAs("chu-tich").person, email: "chu-tich@elsewhere.example" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [moved] }));
    expect((await open()).status).toBe(410);
  });
});
