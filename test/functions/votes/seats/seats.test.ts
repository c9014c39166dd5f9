// The expected values come from "Voters in an open session" and "Stand-ins" in functions/registry/seats/README.md, and
// from "Secrecy" in functions/votes/README.md. The reasons for a refusal are those of seats.messages.ts.

import { describe, expect, it, onTestFinished } from "vitest";
import {
  absenceRuleFor,
  exceedsHandoverLimit,
  findDeputyObstacle,
  findSuccessionObstacle,
  isHandoverOfRound,
  listLatestHandovers,
  listSeatHandovers,
  withCountedElectorate,
} from "#functions/votes/seats/seats.rules.ts";
import type { Mandate, Succession } from "#schemas/ballots/ballot-box.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { aRound, toNumber } from "#test/support/a-result.ts";
import { aHandover, aSession, aVoter } from "#test/support/a-session.ts";

const aMandate = (member: number, { personId, email, recusedFrom }: Voter) =>
  ({ memberId: `voter-${member}`, deputyId: personId, email, recusedFrom }) as Mandate;

/** Builds an electorate from each member's recusals. */
const recusing = (...recusals: number[][]) => recusals.map((nominees, index) => aVoter(index + 1, nominees));

describe("a round is counted with those who held the seats", () => {
  it.each<[string, Succession[], Mandate[], string, number[]]>([
    // case, successions, deputies, who has the first seat, her recusals
    ["the listed member", [], [], "voter-1", [1]],
    ["a successor, with only her own recusals", [aHandover(1, aVoter(7, [2]))], [], "voter-7", [2]],
    ["a successor's successor", [aHandover(7, aVoter(8)), aHandover(1, aVoter(7, [2]))], [], "voter-8", []],
    ["a member who got her seat back", [aHandover(1, aVoter(7)), aHandover(7, aVoter(1, [1]))], [], "voter-1", [1]],
    ["a member whose address changed", [aHandover(1, aVoter(1, [1]))], [], "voter-1", [1]],
    ["a deputy, with the recusals of both", [], [aMandate(1, aVoter(9, [1, 2]))], "voter-1", [1, 2]],
    ["a successor's deputy", [aHandover(1, aVoter(7, [2]))], [aMandate(7, aVoter(9, [3]))], "voter-7", [2, 3]],
  ])("%s", (_case, successions, mandates, personId, recusals) => {
    const [first, second] = withCountedElectorate(
      { electorate: recusing([1], []) },
      { successions, mandates },
    ).electorate;
    expect([first?.personId, first?.recusedFrom.map(toNumber)]).toEqual([personId, recusals]);
    expect(second).toEqual(aVoter(2));
  });
});

type Setting = Partial<Session> & { mandates?: Mandate[] };

/** Proposes somebody for the first seat. By default, five members may vote on both of two nominees. */
function substitute(next: Voter, { mandates = [], ...overrides }: Setting) {
  const session = aSession({}, overrides);
  return { session, member: session.electorate[0]!, next, mandates };
}

const newcomer = aVoter(7);
const threeOnFirst = { electorate: recusing([], [], [], [1]) };
const fourOnFirst = { electorate: recusing([], [], [], [], [1]) };

describe("a successor may vote, unless somebody would vote twice or a ballot would not be secret", () => {
  const secondRound = { round: 2, results: [aRound(1, ["won", "tied"])] };

  it.each<[string, Voter, Setting, string | undefined]>([
    ["a newcomer", newcomer, {}, undefined],
    ["the member herself, at a new address", { ...aVoter(1), email: "moi@vca.example" }, {}, undefined],
    ["another member", { ...aVoter(2), email: "moi@vca.example" }, {}, "is-member"],
    ["another member's address", { ...newcomer, email: "VOTER-2@vca.example" }, {}, "is-member"],
    ["another member's deputy", newcomer, { mandates: [aMandate(2, aVoter(8)), aMandate(3, newcomer)] }, "is-deputy"],
    ["this seat's own deputy", newcomer, { mandates: [aMandate(1, newcomer)] }, undefined],
    ["a seat that was not invited", newcomer, { electorate: recusing([1, 2], [], [], []) }, "not-asked"],
    [
      "a seat that was not invited to the second round",
      newcomer,
      { ...secondRound, electorate: recusing([2], [], [], []) },
      "not-asked",
    ],
    ["somebody who is recused from every nominee", aVoter(7, [1, 2]), {}, "may-judge-nobody"],
    ["a recusal that leaves three voters", aVoter(7, [1]), fourOnFirst, undefined],
    ["a recusal that leaves two", aVoter(7, [1]), threeOnFirst, "not-secret"],
    [
      "a recusal that leaves two, with another deputy's",
      aVoter(7, [1]),
      { ...fourOnFirst, mandates: [aMandate(2, aVoter(8, [1]))] },
      "not-secret",
    ],
    ["a nominee that had only two before", newcomer, { electorate: recusing([], [], [1], [1]) }, undefined],
  ])("%s", (_case, next, setting, obstacle) => {
    expect(findSuccessionObstacle(substitute(next, setting))).toBe(obstacle);
  });

  it("one nominee that is left with two voters is enough to refuse", () => {
    const { candidates } = aSession({ nominees: 3 });
    expect(findSuccessionObstacle(substitute(aVoter(7, [1, 2]), { ...threeOnFirst, candidates }))).toBe("not-secret");
  });
});

describe("a deputy may vote on the same terms, with the member's recusals too", () => {
  it.each<[string, Voter, Setting, string | undefined]>([
    ["a newcomer, even without a role", newcomer, {}, undefined],
    ["the member herself", aVoter(1), {}, "is-yourself"],
    ["another member", aVoter(2), {}, "is-member"],
    ["another member's deputy", newcomer, { mandates: [aMandate(2, newcomer)] }, "is-deputy"],
    [
      "two who are together recused from everybody",
      aVoter(7, [2]),
      { electorate: recusing([1], [], [], []) },
      "may-judge-nobody",
    ],
    [
      "a member who is recused from everybody",
      newcomer,
      { electorate: recusing([1, 2], [], [], []) },
      "may-judge-nobody",
    ],
    ["a recusal that leaves two voters", aVoter(7, [1]), threeOnFirst, "not-secret"],
  ])("%s", (_case, next, setting, obstacle) => {
    expect(findDeputyObstacle(substitute(next, setting), false)).toBe(obstacle);
  });

  it.each<[string, Voter, boolean, string | undefined]>([
    ["a colleague with a role", newcomer, true, undefined],
    ["somebody without one", newcomer, false, "not-registered"],
    ["a member of another organisation", aVoter(2), false, "is-member"],
  ])("if the catalogue is changed to allow only registered deputies, %s", (_case, next, isRegistered, obstacle) => {
    const rule = absenceRuleFor(aSession());
    const { deputies } = rule;
    onTestFinished(() => void Object.assign(rule, { deputies }));
    Object.assign(rule, { deputies: "registered" });

    expect(findDeputyObstacle(substitute(next, {}), isRegistered)).toBe(obstacle);
  });

  it.each<[string, Partial<Session>, string]>([
    ["the council", { body: "council" }, "in your own organisation"],
    ["a cluster", {}, "vice chair of your alliance"],
    ["a cluster before the oldest rule", { opensAt: "2016-01-04T01:00:00.000Z" }, "vice chair of your alliance"],
    ["a bloc", { allianceId: "lm-kon-tum" }, "in your own unit"],
  ])("%s counts written opinions, and says who may be a deputy", (_case, overrides, words) => {
    const rule = absenceRuleFor(aSession({}, overrides));
    expect(rule).toMatchObject({ written: "counted", deputies: "named" });
    expect(rule.deputyIs.en).toContain(words);
  });
});

describe("the successors whom one person seats get ballots for less than half of the seats", () => {
  const handover = (member: number, by = "admin") => ({ ...aHandover(member, aVoter(10 + member)), by });

  it.each([
    // case, members, handovers, the seat asked about, is over the limit
    ["the second of five", 5, [handover(1), handover(2)], 2, false],
    ["the third of five", 5, [handover(1), handover(2), handover(3)], 3, true],
    ["the second of four", 4, [handover(1), handover(2)], 2, true],
    ["the first of four, after a second", 4, [handover(1), handover(2)], 1, false],
    ["the second of four, by another person", 4, [handover(1, "other"), handover(2)], 2, false],
    ["the second of five, after the first changed twice", 5, [handover(1), handover(1), handover(2)], 2, false],
  ])("%s", (_case, voters, passed, member, isOver) => {
    expect(exceedsHandoverLimit(aSession({ voters }, { passed }), handover(member))).toBe(isOver);
  });
});

describe("members see who was replaced", () => {
  const passed = [aHandover(1, aVoter(7)), aHandover(2, aVoter(8)), aHandover(1, aVoter(9))];

  it("each handover names the holder before it", () => {
    expect(listSeatHandovers(aSession({}, { passed })).map(({ before, next }) => [before, next])).toEqual([
      ["Ủy viên 1", "Ủy viên 7"],
      ["Ủy viên 2", "Ủy viên 8"],
      ["Ủy viên 7", "Ủy viên 9"],
    ]);
  });

  it("only a seat's last handover gets a ballot", () => {
    expect(listLatestHandovers({ passed })).toEqual([passed[2], passed[1]]);
  });

  const results = [aRound(1, [])];

  it.each([
    ["before any count", [], "2022-10-11T03:00:00.000Z", true],
    ["before the last count", results, "2022-10-11T03:00:00.000Z", false],
    ["at the last count", results, "2022-10-11T10:00:00.000Z", false],
    ["after it", results, "2022-10-11T10:00:00.001Z", true],
    ["between two counts", [...results, aRound(2, [])], "2022-10-11T10:00:00.001Z", false],
  ])("a handover %s", (_case, counted, at, isOfRound) => {
    expect(isHandoverOfRound({ results: counted }, { ...aHandover(1, newcomer), at })).toBe(isOfRound);
  });
});
