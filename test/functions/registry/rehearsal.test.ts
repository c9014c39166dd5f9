import { expect, it } from "vitest";
import { differencesIn } from "../../../functions/registry/rehearsal.rules.ts";
import type { Session } from "../../../schemas/session.ts";
import type { RuleChange, VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { aSession } from "../../support/a-session.ts";
import { aSessionWithResults, type Vote } from "../../support/a-session-with-results.ts";

const by = (changes: RuleChange): VoteRegulation => ({
  id: "45-qd",
  number: "45/QĐ-LMHTXVN",
  issuer: "Liên minh",
  note: "-",
  from: "2030-01-01",
  bodies: ["cluster"],
  awards: ["FLAG_VCA"],
  changes,
});
const told = (session: Session, changes: RuleChange) =>
  differencesIn(session, by(changes)).map(({ then, now }) => [
    then.name,
    `${then.outcome}: ${then.why}`,
    `${now.outcome}: ${now.why}`,
  ]);
const [yes, no] = ["agree", "disagree"];
/** Of five members four agree to the first nominee, all to the second, three to the third. */
const votes: Vote[] = [
  [yes, yes, yes],
  [yes, yes, yes],
  [yes, yes, yes],
  [yes, yes, no],
  [no, yes, no],
];
const three = { voters: 5, nominees: 3 };
const session = aSessionWithResults(aSession(three, { flagPlaces: 3 }), [{ votes }]);

it("a stricter share takes the place of who just passed, a milder one gives it to who just failed", () => {
  expect(told(session, { passing: { percent: 90 } })).toEqual([
    ["HTX số 1", "chosen: passed", "not-chosen: below-threshold"],
  ]);
  expect(told(session, { passing: "majority" })).toEqual([
    ["HTX số 3", "not-chosen: below-threshold", "chosen: passed"],
  ]);
  expect(told(session, { passing: { percent: 80 }, quorum: { parts: 1, of: 1 } })).toEqual([]);
});

it("a higher quorum leaves waiting what fewer members had decided", () => {
  const few = aSessionWithResults(aSession({ nominees: 1 }), [
    { votes: [[yes], [yes], [yes], [yes], undefined] },
  ]);
  expect(told(few, { quorum: { parts: 90, of: 100 } })).toEqual([
    ["HTX số 1", "chosen: passed", "waiting: no-quorum"],
  ]);
});

it("a tie that met again goes to the chair, and rounds that followed another tie are not used", () => {
  const all = Array<Vote>(5).fill([yes, yes]);
  const tied = aSessionWithResults(aSession({}, { flagPlaces: 1 }), [
    { votes: all },
    { votes: [...all.slice(1), [no, yes]] },
  ]);
  expect(told(tied, { rounds: 2 })).toEqual([]);
  expect(told(tied, { rounds: 1 })).toEqual([
    ["HTX số 1", "not-chosen: beyond-quota", "not-chosen: tie-at-last-place"],
    ["HTX số 2", "chosen: passed", "not-chosen: tie-at-last-place"],
  ]);
  // What the chair decided about the same tie stands.
  const chaired = aSessionWithResults(aSession({}, { flagPlaces: 1 }), [
    { votes: all },
    { votes: all },
  ]);
  const [first] = chaired.candidates;
  const chairDecision = {
    by: "an",
    name: "An",
    at: "2022-10-17T01:00:00.000Z",
    reason: "Lần đầu.",
    chosen: [first?.nominationId ?? ""],
  };
  expect(told({ ...chaired, chairDecision }, { passing: { percent: 90 } })).toEqual([]);
});
