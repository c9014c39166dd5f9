import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { recountSession } from "../../../functions/audit/verify-nominations.ts";
import { answerProposal } from "../../../functions/registry/agree/answer-proposal.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { followPassing, passSeat } from "../../../functions/registry/pass-seat.ts";
import { handOverRole } from "../../../functions/registry/hand-over/hand-over-role.ts";
import { nameDeputyRoute } from "../../../functions/votes/deputy/name-deputy.ts";
import { dropBallot } from "../../../functions/votes/drop-ballot.ts";
import { passSeatsOn } from "../../../functions/votes/pass-seats-on.ts";
import { showSession } from "../../../functions/votes/follow/show-session.ts";
import { minutesOf } from "../../../functions/votes/minutes/minutes.rules.ts";
import { listOpinions } from "../../../functions/votes/opinion/list-opinions.ts";
import type { Answer } from "../../../schemas/session.ts";
import { linkVisit, seatVisit, visitBy } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import { signedIn } from "../../support/invented.ts";
import { agreeTo, voteWorld } from "./vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
const sessionId = anId("s", 1);
const admin = signedIn("admin");
const desk = signedIn("desk");
const leaderSeat = { organisationId: "lm-lam-dong", personId: "an-lam-dong", from: "2020-01-01" };
const leader = { ...admin, seats: [{ ...leaderSeat, role: "cluster-voter" as const }] };

const adminFor = (province: string) => ({ ...admin, person: { ...admin.person, id: province } });

/** An administrator proposes to pass the role of a province's voter on, and whoever leaves it agrees. */
const handOver = async (province: string, name: string, email: string, from = `an-${province}`) => {
  const reason = "Chuyển công tác.";
  await handOverRole(world)(
    visitBy(adminFor(province), {
      method: "POST",
      path: `/registry/roles/lm-${province}/cluster-voter`,
      params: { organisation: `lm-${province}`, role: "cluster-voter" },
      form: new URLSearchParams({ from, name, email, reason }),
    }),
  );
  const token = world.mailedTokens("seat", from).at(-1) ?? "";
  return answerProposal(world)(seatVisit(token, { answer: "agreed" }));
};
/** What a page refuses today may have been agreed to before it did, or come by a data file. */
const passOn = async (province: string, email: string, from = `an-${province}`) => {
  const seat = { role: "cluster-voter", organisationId: `lm-${province}` } as const;
  const next = (await world.registry.personByEmail(email))!;
  const holders = await world.registry.holdersOf(seat, dayOf(world.clock.now()));
  const holding = holders.find(({ person }) => person.id === from)!;
  const by = { occasion: `${province} ${email}`, next };
  const actor = { kind: "system" } as const;
  await passSeat(world)({ ...by, holding, signsAs: undefined, actor, givenBy: [] });
  await followPassing(world)({ ...by, seat, from: holding.person, by: province });
};
/** All but those that tell of the role itself. */
const mailsTo = (address: string) =>
  world.mails.filter(
    ({ to, kind }) => to.email === address && !["seat-changed", "seat-proposed"].includes(kind),
  );
const idOf = async (email: string) => (await world.registry.personByEmail(email))!.id;
const castAs = async (email: string, answers: Record<string, string>) =>
  world.cast(await idOf(email), answers);
const pageOf = async () => {
  const visit = visitBy(desk, { params: { id: sessionId }, path: `/sessions/${sessionId}` });
  return String((await showSession(world)(visit)).body);
};
const begin = async (provinces: readonly string[]) => {
  world = await voteWorld();
  for (const [at, province] of provinces.entries()) await world.nominate(at + 1, province);
  await world.open(1);
  await world.steps.invite({ sessionId, round: 1, taskToken: "one" });
};

describe("a member's role that passes on while a session is open", () => {
  const binh = "binh@kon-tum.example";
  const chi = "chi@gia-lai.example";
  const dung = "dung@dak-lak.example";
  const deputy = "thay@dak-lak.example";
  let first: string;

  beforeAll(() => begin(["kon-tum", "gia-lai"]), 30_000);
  afterAll(() => world.close());

  it("takes the vote along while nobody has cast for the seat", async () => {
    first = world.ballotToken("an-kon-tum");
    // Whoever takes it over learns whether a ballot was cast for it: nobody arranges that alone.
    const alone = await handOverRole(world)(
      visitBy(admin, {
        method: "POST",
        path: "/registry/roles/lm-kon-tum/cluster-voter",
        params: { organisation: "lm-kon-tum", role: "cluster-voter" },
        form: new URLSearchParams({ from: "an-kon-tum", name: "Bình", email: binh, reason: "" }),
      }),
    );
    expect([alone.status, (await world.session(1)).passed]).toEqual([422, undefined]);
    await handOver("kon-tum", "Bình", binh);
    const old = await world.vote(linkVisit(first, { step: "cast", ...agreeTo(2) }));
    expect([old.status, String(old.body)]).toEqual([
      410,
      expect.stringContaining("Vai trò này đã được chuyển cho người khác"),
    ]);
    expect((await castAs(binh, agreeTo(1, 2))).status).toBe(400);
    expect((await castAs(binh, agreeTo(2))).status).toBe(303);
    expect((await castAs(binh, agreeTo(2))).status).toBe(409);
  });

  it("is one exchange and one mail, however often the form is sent", async () => {
    expect((await handOver("kon-tum", "Bình", binh)).status).toBe(303);
    expect((await world.session(1)).passed).toHaveLength(1);
    expect(mailsTo(binh).filter(({ kind }) => kind === "seat-passed")).toHaveLength(1);
  });

  it("refuses a ballot of the person before that was on its way", async () => {
    const listed = await world.session(1);
    const answers: Answer[] = [{ nominationId: anId("n", 2), choice: "agree" }];
    const dropped = await dropBallot(world)(listed, listed.electorate[0]!, {
      answers,
      receipt: "2".repeat(16),
      mail: () => world.mails[0]!,
    });
    expect(dropped).toEqual({ outcome: "seat-passed" });
  });

  it("leaves a ballot that was cast where it is, and says so to nobody but the next holder", async () => {
    expect((await world.cast("an-gia-lai", agreeTo(1))).status).toBe(303);
    await handOver("gia-lai", "Chi", chi);
    const [mail] = mailsTo(chi);
    expect(mail?.text).toContain("đã được bỏ trước khi chuyển vai trò");
    expect(mail?.text).not.toContain("/ballot/");
    const [other] = mailsTo(binh);
    expect([mail?.kind, mail?.subject]).toEqual([other?.kind, other?.subject]);
    const { passed = [] } = await world.session(1);
    expect(passed.map((one) => Object.keys(one).sort())).toEqual([
      Object.keys(passed[0]!).sort(),
      Object.keys(passed[0]!).sort(),
    ]);
  });

  it("ends the deputy of the person before, with words, and shows neither of them", async () => {
    const token = world.ballotToken("an-dak-lak");
    const visit = linkVisit(token, {
      step: "name",
      name: "Thay",
      position: "Phó",
      email: deputy,
    });
    const named = await nameDeputyRoute(world)(visit);
    expect(named.status).toBe(303);
    expect(await pageOf()).toContain("Thay");
    await handOver("dak-lak", "Dung", dung);
    expect(mailsTo(deputy).map(({ kind }) => kind)).toEqual(["deputy-asked", "mandate-ended"]);
    const [link = ""] = mailsTo(deputy).flatMap(
      ({ text }) => /\/ballot\/([\w-]{43})/.exec(text)?.[1] ?? [],
    );
    expect((await world.vote(linkVisit(link, { step: "cast", ...agreeTo(1, 2) }))).status).toBe(
      410,
    );
    const page = await pageOf();
    expect(page).not.toContain("Thay, Phó");
    expect(page).toContain("Dung thay An dak-lak");
    expect(page).toContain("Chi thay An gia-lai");
    const list = String(
      (await listOpinions(world)(visitBy(leader, { params: { id: sessionId } }))).body,
    );
    for (const name of ["Bình", "Chi", "Dung", "An dak-nong"]) expect(list).toContain(name);
    expect(list).not.toContain("An gia-lai");
  });

  it("is counted, recounted and written into the minutes with every seat once", async () => {
    expect((await castAs(dung, agreeTo(1, 2))).status).toBe(303);
    for (const voter of ["an-dak-nong", "an-lam-dong"])
      expect((await world.cast(voter, agreeTo(1, 2))).status).toBe(303);
    expect(await world.ballotBoxes.find(sessionId, 1)).toMatchObject({ members: 5, cast: 5 });
    await world.steps.tally({ sessionId, round: 1 });
    await world.steps.announce({ sessionId });
    const session = await world.session(1);
    const [result] = session.results;
    expect(result).toMatchObject({ members: 5, mayVote: 5, present: 5, quorum: 4 });
    expect(result?.successions?.map(({ memberId, name }) => [memberId, name])).toEqual([
      ["an-dak-lak", "Dung"],
      ["an-kon-tum", "Bình"],
    ]);
    const { checks } = await recountSession(world)(session.id, []);
    expect(checks.slice(0, -1).flatMap(({ differences }) => differences)).toEqual([]);
    const facts = {
      session,
      voted: new Set<string>(),
      names: new Map(),
      units: new Map(),
      chair: undefined,
      leaderId: undefined,
      place: "Đà Lạt",
      mode: "mock" as const,
    };
    const minutes = minutesOf({ ...facts, publicUrl: "https://suyton.example" });
    expect(minutes.members.map(({ name, instead, presence }) => [name, instead, presence])).toEqual(
      [
        ["Bình", "thay ông/bà An kon-tum, từ ngày 10/10/2022", "remote"],
        ["An gia-lai", undefined, "remote"],
        ["Dung", "thay ông/bà An dak-lak, từ ngày 10/10/2022", "remote"],
        ["An dak-nong", undefined, "remote"],
        ["An lam-dong", undefined, "remote"],
      ],
    );
    expect(minutes.opening.filter((line) => line.startsWith("Chuyển vai trò"))).toEqual([
      expect.stringContaining("Bình là thành viên thay ông/bà An kon-tum và bỏ phiếu"),
      expect.stringContaining("vẫn ghi theo ông/bà An gia-lai"),
      expect.stringContaining("Dung là thành viên thay ông/bà An dak-lak và bỏ phiếu"),
    ]);
    const readers = world.mails
      .filter(({ kind }) => kind === "result-told")
      .map(({ to }) => to.name);
    expect(readers).toEqual(expect.arrayContaining(["Bình", "Chi", "An gia-lai", "Dung"]));
  });

  it("cannot be written out of the session afterwards", async () => {
    const { passed: _passed, ...session } = await world.session(1);
    await world.sessions.save(session);
    const { checks } = await recountSession(world)(session.id, []);
    expect(checks.flatMap(({ differences }) => differences)).toContainEqual(
      expect.stringContaining("does not say that they were passed on"),
    );
  });
});

describe("a seat whose next holder may not vote for it", () => {
  beforeAll(() => begin(["kon-tum", "gia-lai"]), 30_000);
  afterAll(() => world.close());

  it.each([
    ["is a member already", "an@gia-lai.example", "dak-lak", "đã là thành viên của phiên này"],
    ["may judge nobody", "ca@hai.example", "dak-nong", "với mọi đối tượng của vòng này"],
  ])("stays where it is, in words, when that person %s", async (_when, email, province, why) => {
    const seats = ["lm-kon-tum", "lm-gia-lai"];
    await world.registry.load({
      organisations: [],
      clusters: [],
      campaigns: [],
      seasons: [],
      pastAwards: [],
      people: [{ id: "ca-hai", name: "Cả", email: "ca@hai.example" }],
      roles: seats.map((organisationId) => ({
        role: "reviewer",
        organisationId,
        personId: "ca-hai",
        from: "2020-01-01",
      })),
    });
    const token = world.ballotToken(`an-${province}`);
    await passOn(province, email);
    expect(mailsTo(email).at(-1)?.text.replaceAll(/\s+/gu, " ")).toContain(why);
    expect((await world.vote(linkVisit(token))).status).toBe(410);
    expect(await world.ballotBoxes.find(sessionId, 1)).toMatchObject({ members: 5, cast: 0 });
    expect((await world.seating.all(sessionId, 1)).successions).toEqual([]);
  });

  it("stays when a nominee would be left with too few voters", async () => {
    for (const [province, email, why] of [
      ["dak-lak", "mot@kon-tum.example", undefined],
      ["lam-dong", "hai@kon-tum.example", "phiếu không còn kín"],
    ] as const) {
      await world.registry.load({
        organisations: [],
        clusters: [],
        campaigns: [],
        seasons: [],
        pastAwards: [],
        people: [{ id: email.slice(0, 3), name: email, email }],
        roles: [
          {
            role: "reviewer",
            organisationId: "lm-kon-tum",
            personId: email.slice(0, 3),
            from: "2020-01-01",
          },
        ],
      });
      await passOn(province, email, province === "dak-lak" ? "an-gia-lai" : "an-lam-dong");
      const text = mailsTo(email).at(-1)?.text.replaceAll(/\s+/gu, " ");
      expect(text).toContain(why ?? "/ballot/");
    }
  });
});

describe("a seat that goes to somebody who gave another seat of the session away", () => {
  beforeAll(() => begin(["kon-tum", "gia-lai"]), 30_000);
  afterAll(() => world.close());

  it("stays where it is, and the other keeps its new voter", async () => {
    await handOver("kon-tum", "Bình", "binh@kon-tum.example");
    await handOver("dak-lak", "An kon-tum", "an@kon-tum.example");
    expect(mailsTo("an@kon-tum.example").at(-1)?.text.replaceAll(/\s+/gu, " ")).toContain(
      "đã là thành viên của phiên này",
    );
    expect((await castAs("binh@kon-tum.example", agreeTo(2))).status).toBe(303);
  });

  it("does not vote where one person has passed on as many as could decide the vote", async () => {
    const mails = ["mot@gia-lai.example", "hai@dak-nong.example", "ba@lam-dong.example"];
    const passed = [];
    for (const [at, province] of ["gia-lai", "dak-nong", "lam-dong"].entries()) {
      passed.push(
        ...(await passSeatsOn(world)({
          seat: { role: "cluster-voter", organisationId: `lm-${province}` },
          from: `an-${province}`,
          next: { id: `next-${at}`, name: `Người ${at}`, email: mails[at]! },
          by: "one",
        })),
      );
    }
    expect(passed.map(({ outcome }) => outcome)).toEqual(["exchanged", "exchanged", "one-hand"]);
    const links = mails.map((to) => mailsTo(to).some(({ text }) => text.includes("/ballot/")));
    expect(links).toEqual([true, true, false]);
  });
});
