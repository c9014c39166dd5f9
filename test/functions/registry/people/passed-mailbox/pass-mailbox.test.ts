// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import type { Reply } from "#functions/platform/reply.ts";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { PersonRole, Seat } from "#schemas/registry/registry.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, range } from "#test/support/bloc-fixture.ts";
import { createWriteCutter, cutOff } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { vacateSeats, withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { mailbox, mailboxFormDriver, officerSeat, successorName } from "./mailbox-forms.ts";

const successor = `${successorName}, ${mailbox}`;
const chairmanSeat: Seat = { role: "chairman", organisationId: nationalAllianceId };
const atChairmansAddress = { email: "chutich@vca.example", consent: "chu-tich" };

let deps: StoredFixture;
let forms: ReturnType<typeof mailboxFormDriver>;
afterEach(() => deps.close());

function use<Fixture extends StoredFixture>(fixture: Fixture): Fixture {
  deps = fixture;
  forms = mailboxFormDriver(fixture);
  return fixture;
}
const start = async (registry = sampleRegistry) => use(await storedFixture(registry));
const loadTerm = (term: PersonRole) => deps.importRegistryFile(RegistryFile.parse({ roles: [term] }));
const readUnsaved = async (send: () => Promise<Reply>) => parsePage(await withoutWrites(deps, send));

async function expectRefusal(send: () => Promise<Reply>, reason: string) {
  const page = await readUnsaved(send);
  expect(page.status).toBeGreaterThanOrEqual(400);
  expect(page.text).toContain(reason);
  expect(page.html).not.toContain('name="consent"');
}

describe.each([
  ["a hand-over", (fields?: Record<string, string>) => forms.handOver(fields), () => Promise.resolve()],
  [
    "an appointment",
    (fields?: Record<string, string>) => forms.appoint("lan", fields),
    () => forms.end("lan", "hoa", "09/10/2022"),
  ],
])("%s at the leaver's address", (_act, send, prepare) => {
  const arrange = async () => {
    await start();
    await prepare();
  };

  it.each(["", "khac"])("returns with an unticked box that names her, if the tick is “%s”", async (consent) => {
    await arrange();
    const page = await readUnsaved(() => send({ consent }));
    const box = page.labelled("Y Hoa thôi dùng hộp thư này");
    expect([page.status, box?.getAttribute("value"), box?.hasAttribute("checked")]).toEqual([422, "hoa", false]);
  });

  it("gives the role to a new person once, and keeps the leaver's name", async () => {
    await arrange();
    const replies = [await send(), await send()];
    expect(replies.map(({ status }) => status)).toEqual([303, 303]);
    expect(await forms.listHolders()).toEqual([successor]);
    expect(await deps.registry.findPerson("hoa")).toMatchObject({ name: "Y Hoa", email: "hoa@vacated.invalid" });
    expect((await deps.seatChanges.listEvents()).filter(({ kind }) => kind === "corrected")).toHaveLength(1);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("finishes when sent twice at once", async () => {
    await arrange();
    await Promise.allSettled([send(), send()]);
    expect(await forms.listHolders()).toEqual([successor]);
  });

  it("is whole if the request dies after its first write", async () => {
    const cutter = createWriteCutter();
    use(await storedFixture(sampleRegistry, cutter.through));
    await prepare();

    await cutter.cutAfter(1, send);

    expect(await forms.listHolders()).toEqual([successor]);
    expect((await deps.registry.findPersonByEmail(mailbox))?.ties).toMatchObject([{ personId: "hoa" }]);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("sends the leaver's emails to nobody who reads the mailbox", async () => {
    await arrange();
    const earlierCount = deps.mails.length;
    await send();
    const names = deps.mails.slice(earlierCount).flatMap(({ to }) => (to.email === mailbox ? [to.name] : []));
    expect(new Set(names)).toEqual(new Set([successorName]));
  });

  it("makes only the two of them dependent, for 30 days", async () => {
    await arrange();
    await send();
    const [next, leaver] = [await deps.registry.findPersonByEmail(mailbox), await deps.registry.findPerson("hoa")];
    const days = ["2022-11-08T03:00:00.000Z", "2022-11-09T03:00:00.000Z"];
    expect(days.map((at) => areIndependent(next!, leaver!, at))).toEqual([false, true]);
    for (const author of ["admin", "lan"])
      expect(areIndependent(signedInAs(author).person, leaver!, deps.clock.now())).toBe(true);
  });

  it.each([
    ["holds another role", { role: "officer", organisationId: "htx-khac", from: "2020-01-01" }],
    ["will hold a role", { role: "desk", organisationId: nationalAllianceId, from: "2023-01-01" }],
  ] as const)("is refused if she %s", async (_case, term) => {
    await arrange();
    await loadTerm({ ...term, personId: "hoa" });
    await expectRefusal(send, "Người đó còn giữ vai trò");
  });

  it("ignores the seat of her refused request to join, but not of an open one", async () => {
    await arrange();
    const at = deps.clock.now();
    const joining = { personId: "hoa", name: "Y Hoa", unit: "HTX Ia Mơ", position: "Văn thư", at, due: at, version: 1 };
    const { organisations, roles } = RegistryFile.parse({
      organisations: [{ id: "o-mo", kind: "cooperative", name: "HTX Ia Mơ", province: "Gia Lai", from: "2022-10-03" }],
      roles: [{ role: "officer", organisationId: "o-mo", personId: "hoa", from: "2022-10-03" }],
    });
    await deps.registry.saveJoinRequest({ ...organisations[0]!, joining }, { roles });
    await expectRefusal(send, "Người đó còn giữ vai trò");

    const answer = { given: "refused", by: { personId: "binh", name: "Bình" }, at, settled: true } as const;
    await deps.registry.saveJoinRequest({ ...organisations[0]!, joining: { ...joining, answer, version: 2 } });
    expect((await send()).status).toBe(303);
  });
});

describe("an appointment", () => {
  it("passes the mailbox on the leaver's last day, and not before", async () => {
    await start();
    await expectRefusal(() => forms.appoint("lan"), "Người đó còn giữ vai trò");
    await forms.end("lan", "hoa", "11/10/2022");
    await expectRefusal(() => forms.appoint("lan"), "Người đó còn giữ vai trò");
    deps.setNow("2022-10-11T03:00:00.000Z");
    await forms.appoint("lan");
    expect(await forms.listHolders()).toContain(successor);
  });

  it("ends the leaver's role at once on her last day, so that no list names her", async () => {
    await start();
    await forms.end("lan", "hoa", "10/10/2022");
    await forms.appoint("lan");
    expect(await forms.listHolders()).toEqual([successor]);
    expect(await deps.registry.listSeatsByPerson("hoa", "2022-10-10")).toEqual([]);
  });

  it("ends a deciding role in the same way during the initial setup, and the log verifies", async () => {
    await start({ ...sampleRegistry, roles: sampleRegistry.roles.filter(({ personId }) => personId === "admin") });
    const seat: Seat = { role: "desk", organisationId: nationalAllianceId };
    await forms.appoint("admin", { email: atChairmansAddress.email, name: "Nguyễn Văn Ký" }, seat);
    await forms.end("admin", "chu-tich", "10/10/2022", seat);
    await forms.appoint("admin", atChairmansAddress, seat);
    expect(await forms.listHolders(seat)).toEqual([`${successorName}, ${atChairmansAddress.email}`]);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("takes no address of somebody who never held the role there", async () => {
    await start();
    await forms.end("lan", "hoa", "09/10/2022");
    await expectRefusal(() => forms.appoint("lan", {}, { ...officerSeat, organisationId: "htx-khac" }), "chưa giữ");
  });

  it("takes no address from a deputy in an open vote", async () => {
    const vote = use(await voteFixture());
    await forms.end("lan", "hoa", "09/10/2022");
    await vote.nominate(1, "gia-lai");
    await vote.open(1);
    await vote.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
    const session = await vote.loadSession(1);
    const member = session.electorate.find(({ personId }) => personId === "an-kon-tum")!;
    const named = await nameDeputy(vote, session, member, { name: "Y Hoa", position: "Phó ban", email: mailbox });
    expect(named.outcome).toBe("named");
    await expectRefusal(() => forms.appoint("lan"), "đang được ủy quyền bỏ phiếu");
  });
});

describe("a role that needs a second approval", () => {
  const appointChairman = (fields = {}) => forms.appoint("admin", { ...atChairmansAddress, ...fields }, chairmanSeat);

  it("keeps its holder's address", async () => {
    await start();
    const send = () => forms.handOver({ ...atChairmansAddress, from: "chu-tich" }, chairmanSeat);
    await expectRefusal(send, "địa chỉ riêng");
  });

  it("keeps its holder's address on her last day", async () => {
    await start();
    await loadTerm({ ...chairmanSeat, personId: "chu-tich", from: "2020-01-01", until: "2022-10-10" });
    await expectRefusal(appointChairman, "Người đó còn giữ vai trò");
  });

  it("keeps the address of an officer who votes in an open session", async () => {
    const bloc = use(await blocFixture({ units: 5, blocs: [aBloc(1, range(1, 5))] }));
    await bloc.nominate(1);
    await bloc.openVote("lan", [1]);
    const fields = { from: "can-bo-2", consent: "can-bo-2", email: "can-bo-2@mau.example" };
    await expectRefusal(() => forms.handOver(fields, { ...officerSeat, organisationId: "mau-2" }), "phiếu chưa bỏ");
  });

  it("keeps the viewer's own address", async () => {
    await start();
    const fields = { from: "admin", consent: "admin", email: "admin@vca.example" };
    await expectRefusal(() => forms.handOver(fields, { ...chairmanSeat, role: "administrator" }), "của chính ông/bà");
  });

  it("goes to the successor of a former holder only once approved", async () => {
    await start();
    await vacateSeats(deps, "chairman");
    await appointChairman();
    expect(await forms.listHolders(chairmanSeat)).toEqual([]);

    await forms.answer(forms.approversAsked()[0]!, "agreed");
    expect(await forms.listHolders(chairmanSeat)).toEqual([`${successorName}, ${atChairmansAddress.email}`]);
    const { ties } = (await deps.registry.findPersonByEmail(atChairmansAddress.email))!;
    expect(ties).toContainEqual({ personId: "chu-tich", until: "2022-11-08" });
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("takes the address in the write that stores the proposal", async () => {
    await start();
    await vacateSeats(deps, "chairman");
    await cutOff(deps, "seatChanges.save", (dying) =>
      mailboxFormDriver(dying).appoint("admin", atChairmansAddress, chairmanSeat),
    );
    const events = await deps.seatChanges.listEvents(2);
    expect(events.map(({ kind, at }) => [kind, at])).toEqual([
      ["corrected", deps.clock.now()],
      ["proposed", deps.clock.now()],
    ]);
    expect(await deps.registry.findPersonByEmail(atChairmansAddress.email)).toBeUndefined();
  });

  it("affiliates the leaver with somebody whose address is corrected to the mailbox meanwhile", async () => {
    await start();
    await vacateSeats(deps, "chairman");
    await appointChairman();

    await forms.correct("admin", "hoa", { email: atChairmansAddress.email });
    expect((await deps.registry.findPerson("hoa"))?.ties).toContainEqual({ personId: "chu-tich", until: "2022-11-08" });
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("takes no address without a reason", async () => {
    await start();
    await vacateSeats(deps, "chairman");
    expect((await readUnsaved(() => appointChairman({ reason: "" }))).text).toContain("Ghi lý do");
  });

  it("takes no address if nobody can approve the appointment", async () => {
    await start();
    await vacateSeats(deps, "chairman", "council-chair", "desk");
    expect((await readUnsaved(appointChairman)).text).toContain("Chưa có người thứ hai");
  });

  it("sends an administrator who is alone to the operator", async () => {
    await start();
    await vacateSeats(deps, "chairman", "council-chair", "desk");
    expect((await readUnsaved(appointChairman)).text).toContain("nhờ người vận hành");
  });

  it("takes no address if nobody can approve the hand-over", async () => {
    await start();
    await vacateSeats(deps, "chairman", "council-chair", "desk");
    await loadTerm({ ...chairmanSeat, personId: "admin", from: "2022-10-02" });
    const page = await readUnsaved(() => forms.handOver({ ...atChairmansAddress, from: "admin" }, chairmanSeat));
    expect(page.status).toBe(409);
  });

  it("takes no address if the alliance has another voter", async () => {
    await start();
    const seat: Seat = { role: "cluster-voter", organisationId: "lm-kon-tum" };
    await loadTerm({ ...seat, personId: "hoa", from: "2018-01-01", until: "2019-12-31" });
    await forms.end("lan", "hoa", "09/10/2022");
    expect((await readUnsaved(() => forms.appoint("admin", {}, seat))).text).toContain("Mỗi Liên minh có một phiếu");
  });

  it("passes with its mailbox during the initial setup, and the log verifies", async () => {
    const roles = sampleRegistry.roles.filter(({ personId }) => personId === "admin");
    await start({ ...sampleRegistry, roles });
    await forms.appoint("admin", { email: atChairmansAddress.email, name: "Nguyễn Văn Ký" }, chairmanSeat);
    await forms.handOver({ ...atChairmansAddress, from: "chu-tich" }, chairmanSeat);
    expect(await forms.listHolders(chairmanSeat)).toEqual([`${successorName}, ${atChairmansAddress.email}`]);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });
});
