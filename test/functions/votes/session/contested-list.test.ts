import { afterEach, describe, expect, it } from "vitest";
import { findResultDifferences } from "#functions/registry/vote-regulations/rule-simulation.rules.ts";
import { describeThresholds } from "#functions/votes/minutes/minutes-thresholds.rules.ts";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { selectListRules } from "#functions/votes/session/contested-list.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSessionWithResults } from "#test/support/a-session-with-results.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";

const half = { passing: { parts: 1, of: 2 }, absent: "left-out" };
const twoThirds = { passing: { parts: 2, of: 3 }, absent: "counted" };
const rules = { FLAG_VCA: resolveVoteRule({ body: "cluster" }, "FLAG_VCA", "2022-10-10", []) };
const nominees = (length: number) => Array.from({ length }, (_, index) => aCandidate(index + 1));
const aRegulation = (changes: VoteRegulation["changes"]) =>
  ({ number: "1/QĐ", from: "2022-01-01", bodies: ["cluster"], awards: ["FLAG_VCA"], changes }) as VoteRegulation;
const ofKinds = (...kinds: string[]) => kinds.map((placeKind, index) => aCandidate(index + 1, { placeKind }));
const byKind = { flagPlaces: 3, placesByKind: { alliance: 1, cooperative: 2 } };

it.each<[string, Partial<Session>, object]>([
  ["more nominees than flags", { candidates: nominees(2), flagPlaces: 1 }, half],
  ["a flag for everybody", { candidates: nominees(2), flagPlaces: 2 }, twoThirds],
  ["a bloc's certificate for the runner-up", { candidates: nominees(2), flagPlaces: 1, meritPlaces: 1 }, twoThirds],
  ["too few certificates", { candidates: nominees(3), flagPlaces: 1, meritPlaces: 1 }, half],
  ["one contested kind", { candidates: ofKinds("alliance", "alliance"), ...byKind }, half],
  ["no contested kind", { candidates: ofKinds("alliance", "cooperative"), ...byKind }, twoThirds],
  ["no limit, as in the council", { candidates: nominees(9) }, twoThirds],
])("chooses the rule of a list with %s", (_name, list, rule) => {
  expect(selectListRules(list, rules, []).FLAG_VCA).toMatchObject(rule);
});

it.each([
  [{ passing: "majority" }, twoThirds],
  [{ passingShare: { parts: 2, of: 3 } }, twoThirds],
  [{ absent: "counted" }, twoThirds],
  [{ rounds: 1 }, half],
])("yields only to a regulation of the share or of absence: %j", (changes, rule) => {
  const list = { candidates: nominees(2), flagPlaces: 1 };
  expect(selectListRules(list, rules, [aRegulation(changes)]).FLAG_VCA).toMatchObject(rule);
});

describe("a bloc of six that splits three to three", () => {
  const list = {
    candidates: [71, 98].map((appraisedScore, at) => aCandidate(at + 1, { appraisedScore })),
    flagPlaces: 1,
  };
  const electorate = [1, 2, 3, 4, 5, 6].map((seat) => aVoter(seat, seat <= 2 ? [seat] : []));
  const votes = electorate.map((_, seat) => (seat % 2 === 0 ? ["disagree", "agree"] : ["agree", "disagree"]));
  const play = (more = {}) =>
    aSessionWithResults(aSession({}, { ...list, electorate, rules: selectListRules(list, rules, []), ...more }), [
      { votes },
    ]);

  it("gives the flag to the higher score", () => {
    expect(finalResults(play()).map(({ agree, basis, why }) => [agree, basis, why])).toEqual([
      [3, 5, "beyond-quota"],
      [3, 5, "passed"],
    ]);
  });

  it("does not say in its minutes that absent members count", () => {
    expect(describeThresholds(play({ allianceId: "lm-kon-tum" })).at(-1)).toBe(
      "Số phải đạt tính trên số thành viên đã bỏ phiếu cho đối tượng đó.",
    );
  });

  it.each([
    [{ absent: "left-out" }, ["below-threshold"]],
    [{ rounds: 1 }, []],
  ])("is tried with two thirds only under a regulation that switches the rule off: %j", (changes, reasons) => {
    const differences = findResultDifferences(play(), aRegulation(changes));
    expect(differences.map(({ simulated }) => simulated.why)).toEqual(reasons);
  });
});

describe("the opening", () => {
  let deps: Awaited<ReturnType<typeof voteFixture>>;
  afterEach(() => deps.close());

  it.each([
    [3, half],
    [2, twoThirds],
  ])("stores the rule for %i ticked nominees of three and two flags", async (ticked, rule) => {
    deps = await voteFixture();
    const waiting = [
      await deps.nominate(1, "kon-tum"),
      await deps.nominate(2, "gia-lai"),
      await deps.nominate(3, "dak-lak"),
    ];
    await deps.open(1, { nominations: waiting.slice(0, ticked).map(({ id }) => id), keptReason: "Chờ bổ sung" });
    expect((await deps.loadSession(1)).rules?.FLAG_VCA).toMatchObject(rule);
  });
});
