// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { recountSession } from "#functions/audit/verify/verify-nominations.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { followUpOnHandOver, handOverSeat } from "#functions/registry/seats/hand-over/hand-over-seat.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { submitBallot } from "#functions/votes/ballot/submit-ballot.ts";
import { buildMinutes } from "#functions/votes/minutes/minutes.rules.ts";
import { listOpinions } from "#functions/votes/opinion/list-opinions.handler.ts";
import { handOverSeatInSessions } from "#functions/votes/seats/hand-over-seats.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import { aBallotRequest, aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const sessionId = anId("s", 1);
const admin = signedInAs("admin");
const desk = signedInAs("desk");
const leaderSeat = { organisationId: "lm-lam-dong", personId: "an-lam-dong", from: "2020-01-01" };
const leader = { ...admin, seats: [{ ...leaderSeat, role: "cluster-voter" as const }] };

const adminFor = (province: string) => ({ ...admin, person: { ...admin.person, id: province } });

/**
 * Has an administrator propose handing over a province's voting seat, and the outgoing holder
 * agree.
 */
const handOver = async (province: string, name: string, email: string, from = `an-${province}`) => {
  const reason = "Chuyển công tác.";
  await handOverRole(
    deps,
    aSignedInRequest(adminFor(province), {
      method: "POST",
      path: `/registry/roles/lm-${province}/cluster-voter`,
      params: { organisation: `lm-${province}`, role: "cluster-voter" },
      form: new URLSearchParams({ from, name, email, reason }),
    }),
  );
  const token = deps.mailedTokens("seat", from).at(-1) ?? "";
  return answerProposal(deps, aSeatRequest(token, { answer: "agreed" }));
};
/**
 * Hands over a seat directly. A handover that the page rejects can still come from an earlier
 * approval or a data file.
 */
const handOverDirectly = async (province: string, email: string, from = `an-${province}`) => {
  const seat = { role: "cluster-voter", organisationId: `lm-${province}` } as const;
  const next = (await deps.registry.findPersonByEmail(email))!;
  const holders = await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()));
  const holding = holders.find(({ person }) => person.id === from)!;
  const by = { occasion: deps.hasher(`${province} ${email}`).slice(0, 16), next };
  const actor = { kind: "system" } as const;
  await handOverSeat(deps, { ...by, holding, signsAs: undefined, actor, givenBy: [] });
  await followUpOnHandOver(deps, { ...by, seat, from: holding.person, by: province });
};
/** Returns the emails to an address, except notices about the role itself. */
const mailsTo = (address: string) =>
  deps.mails.filter(({ to, kind }) => to.email === address && !["seat-changed", "seat-proposed"].includes(kind));
const idOf = async (email: string) => (await deps.registry.findPersonByEmail(email))!.id;
const castAs = async (email: string, answers: Record<string, string>) => deps.cast(await idOf(email), answers);
const sessionPage = async () => {
  const request = aSignedInRequest(desk, {
    params: { id: sessionId },
    path: `/sessions/${sessionId}`,
  });
  return String((await showSession(deps, request)).body);
};
const setUpSession = async (provinces: readonly string[]) => {
  deps = await voteFixture();
  for (const [index, province] of provinces.entries()) await deps.nominate(index + 1, province);
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
};

describe("handovers, in order", { shuffle: false }, () => {
  describe("a seat handed over during an open session", () => {
    const binh = "binh@kon-tum.example";
    const chi = "chi@gia-lai.example";
    const dung = "dung@dak-lak.example";
    const deputy = "thay@dak-lak.example";
    let first: string;

    beforeAll(() => setUpSession(["kon-tum", "gia-lai"]), 30_000);
    afterAll(() => deps.close());

    it("transfers the vote if no ballot was cast for the seat", async () => {
      first = deps.ballotToken("an-kon-tum");
      // The successor learns whether the seat has voted, so one administrator cannot hand it over
      // alone.
      const alone = await handOverRole(
        deps,
        aSignedInRequest(admin, {
          method: "POST",
          path: "/registry/roles/lm-kon-tum/cluster-voter",
          params: { organisation: "lm-kon-tum", role: "cluster-voter" },
          form: new URLSearchParams({ from: "an-kon-tum", name: "Bình", email: binh, reason: "" }),
        }),
      );
      expect([alone.status, (await deps.loadSession(1)).passed]).toEqual([422, undefined]);
      await handOver("kon-tum", "Bình", binh);
      const old = await deps.ballotRoute(aBallotRequest(first, { step: "cast", ...agreeTo(2) }));
      expect([old.status, String(old.body)]).toEqual([
        410,
        expect.stringContaining("Ông/bà không còn giữ vai trò này"),
      ]);
      expect((await castAs(binh, agreeTo(1, 2))).status).toBe(400);
      expect((await castAs(binh, agreeTo(2))).status).toBe(303);
      expect((await castAs(binh, agreeTo(2))).status).toBe(409);
    });

    it("records one handover and sends one email when submitted twice", async () => {
      expect((await handOver("kon-tum", "Bình", binh)).status).toBe(303);
      expect((await deps.loadSession(1)).passed).toHaveLength(1);
      expect(mailsTo(binh).filter(({ kind }) => kind === "seat-passed")).toHaveLength(1);
    });

    it("rejects an in-flight ballot from the previous holder", async () => {
      const listed = await deps.loadSession(1);
      const answers: BallotAnswer[] = [{ nominationId: anId("n", 2), choice: "agree" }];
      const result = await submitBallot(deps, listed, listed.electorate[0]!, {
        answers,
        receipt: "2".repeat(16),
        mail: deps.mails[0]!,
      });
      expect(result).toEqual({ outcome: "seat-passed" });
    });

    it("keeps a ballot already cast, and tells only the successor", async () => {
      expect((await deps.cast("an-gia-lai", agreeTo(1))).status).toBe(303);
      await handOver("gia-lai", "Chi", chi);
      const [mail] = mailsTo(chi);
      expect(mail?.text).toContain("đã được bỏ trước khi chuyển vai trò");
      expect(mail?.text).not.toContain("/ballot/");
      const [other] = mailsTo(binh);
      expect([mail?.kind, mail?.subject]).toEqual([other?.kind, other?.subject]);
      const { passed = [] } = await deps.loadSession(1);
      expect(passed.map((entry) => Object.keys(entry).sort())).toEqual([
        Object.keys(passed[0]!).sort(),
        Object.keys(passed[0]!).sort(),
      ]);
    });

    it("ends the previous holder's deputy mandate with a notice, and lists the successor instead", async () => {
      const token = deps.ballotToken("an-dak-lak");
      const request = aBallotRequest(token, {
        step: "name",
        name: "Thay",
        position: "Phó",
        email: deputy,
      });
      const named = await nameDeputyRoute(deps, request);
      expect(named.status).toBe(303);
      expect(await sessionPage()).toContain("Thay");
      await handOver("dak-lak", "Dung", dung);
      expect(mailsTo(deputy).map(({ kind }) => kind)).toEqual(["deputy-asked", "mandate-ended"]);
      const [link = ""] = mailsTo(deputy).flatMap(({ text }) => /\/ballot\/([\w-]{43})/.exec(text)?.[1] ?? []);
      expect((await deps.ballotRoute(aBallotRequest(link, { step: "cast", ...agreeTo(1, 2) }))).status).toBe(410);
      const page = await sessionPage();
      expect(page).not.toContain("Thay, Phó");
      expect(page).toContain("Dung thay An dak-lak");
      expect(page).toContain("Chi thay An gia-lai");
      const list = String((await listOpinions(deps, aSignedInRequest(leader, { params: { id: sessionId } }))).body);
      for (const name of ["Bình", "Chi", "Dung", "An dak-nong"]) expect(list).toContain(name);
      expect(list).not.toContain("An gia-lai");
    });

    it("appears once per seat in the count, the recount and the minutes", async () => {
      expect((await castAs(dung, agreeTo(1, 2))).status).toBe(303);
      for (const voter of ["an-dak-nong", "an-lam-dong"])
        expect((await deps.cast(voter, agreeTo(1, 2))).status).toBe(303);
      expect(await deps.ballotBoxes.find(sessionId, 1)).toMatchObject({ members: 5, cast: 5 });
      await deps.steps.tally({ sessionId, round: 1 });
      await deps.steps.announce({ sessionId });
      const session = await deps.loadSession(1);
      const [result] = session.results;
      expect(result).toMatchObject({ members: 5, mayVote: 5, present: 5, quorum: 4 });
      expect(result?.successions?.map(({ memberId, name }) => [memberId, name])).toEqual([
        ["an-dak-lak", "Dung"],
        ["an-kon-tum", "Bình"],
      ]);
      const { checks } = await recountSession(deps, session.id, []);
      expect(checks.slice(0, -1).flatMap(({ differences }) => differences)).toEqual([]);
      const facts = {
        session,
        voted: new Set<string>(),
        names: new Map(),
        units: new Map(),
        chair: undefined,
        leaderId: undefined,
        place: "Đà Lạt",
      };
      const minutes = buildMinutes({ ...facts, publicUrl: "https://suyton.example" });
      expect(minutes.members.map(({ name, instead, presence }) => [name, instead, presence])).toEqual([
        ["Bình", "thay An kon-tum, từ ngày 10/10/2022", "link"],
        ["An dak-nong", undefined, "link"],
        ["Dung", "thay An dak-lak, từ ngày 10/10/2022", "link"],
        ["An gia-lai", undefined, "link"],
        ["An lam-dong", undefined, "link"],
      ]);
      expect(minutes.opening.filter((line) => line.startsWith("Chuyển vai trò"))).toEqual([
        expect.stringContaining("Bình là thành viên thay An kon-tum và bỏ phiếu"),
        expect.stringContaining("vẫn ghi theo An gia-lai"),
        expect.stringContaining("Dung là thành viên thay An dak-lak và bỏ phiếu"),
      ]);
      const readers = deps.mails.filter(({ kind }) => kind === "result-told").map(({ to }) => to.name);
      expect(readers).toEqual(expect.arrayContaining(["Bình", "Chi", "An gia-lai", "Dung"]));
    });

    it("is detected by the audit if removed from the session record", async () => {
      const { passed: _passed, ...session } = await deps.loadSession(1);
      await deps.sessions.save(session);
      const { checks } = await recountSession(deps, session.id, []);
      expect(checks.flatMap(({ differences }) => differences)).toContainEqual(
        expect.stringContaining("the session records no handover"),
      );
    });
  });

  describe("a seat whose successor is not eligible to vote", () => {
    beforeAll(() => setUpSession(["kon-tum", "gia-lai"]), 30_000);
    afterAll(() => deps.close());

    it.each([
      ["is a member already", "an@gia-lai.example", "dak-lak", "đã là thành viên của phiên này"],
      ["is recused from every nominee", "ca@hai.example", "dak-nong", "đến mọi đối tượng của vòng này"],
    ])("does not transfer the vote, and explains why, when the successor %s", async (_when, email, province, why) => {
      const seats = ["lm-kon-tum", "lm-gia-lai"];
      await deps.importRegistryFile({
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
      const token = deps.ballotToken(`an-${province}`);
      await handOverDirectly(province, email);
      expect(mailsTo(email).at(-1)?.text.replaceAll(/\s+/gu, " ")).toContain(why);
      expect((await deps.ballotRoute(aBallotRequest(token))).status).toBe(410);
      expect(await deps.ballotBoxes.find(sessionId, 1)).toMatchObject({ members: 5, cast: 0 });
      expect((await deps.seating.listAll(sessionId, 1)).successions).toEqual([]);
    });

    it("does not transfer the vote when a nominee would have too few voters", async () => {
      for (const [province, email, why] of [
        ["dak-lak", "mot@kon-tum.example", undefined],
        ["lam-dong", "hai@kon-tum.example", "phiếu không còn kín"],
      ] as const) {
        await deps.importRegistryFile({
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
        await handOverDirectly(province, email, province === "dak-lak" ? "an-gia-lai" : "an-lam-dong");
        const text = mailsTo(email).at(-1)?.text.replaceAll(/\s+/gu, " ");
        expect(text).toContain(why ?? "/ballot/");
      }
    });
  });

  describe("a seat handed to a member who gave up another seat in the session", () => {
    beforeAll(() => setUpSession(["kon-tum", "gia-lai"]), 30_000);
    afterAll(() => deps.close());

    it("does not transfer its vote, and the other seat keeps its new voter", async () => {
      await handOver("kon-tum", "Bình", "binh@kon-tum.example");
      await handOver("dak-lak", "An kon-tum", "an@kon-tum.example");
      expect(mailsTo("an@kon-tum.example").at(-1)?.text.replaceAll(/\s+/gu, " ")).toContain(
        "đã là thành viên của phiên này",
      );
      expect((await castAs("binh@kon-tum.example", agreeTo(2))).status).toBe(303);
    });

    it("does not transfer its vote once one person has handed over enough seats to decide the result", async () => {
      const mails = ["mot@gia-lai.example", "hai@dak-nong.example", "ba@lam-dong.example"];
      const passed = [];
      for (const [index, province] of ["gia-lai", "dak-nong", "lam-dong"].entries()) {
        passed.push(
          ...(await handOverSeatInSessions(deps, {
            seat: { role: "cluster-voter", organisationId: `lm-${province}` },
            from: `an-${province}`,
            next: { id: `next-${index}`, name: `Người ${index}`, email: mails[index]! },
            by: "one",
          })),
        );
      }
      expect(passed.map(({ outcome }) => outcome)).toEqual(["exchanged", "exchanged", "one-hand"]);
      const links = mails.map((to) => mailsTo(to).some(({ text }) => text.includes("/ballot/")));
      expect(links).toEqual([true, true, false]);
    });
  });
});
