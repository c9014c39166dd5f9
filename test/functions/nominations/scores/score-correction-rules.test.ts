import { expect, it } from "vitest";
import {
  type BlocHistory,
  findScoreCorrectorSeat,
  findScoreLock,
  findBlocCorrection,
  isSecondScorer,
} from "#functions/nominations/scores/correction/score-correction.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const at = "2022-10-10T03:00:00.000Z";
const id = anId("n", 1);
const waiting = aNominationInStage(at, ["cluster-vote", "dispatch"], {
  id,
  award: "FLAG_PROVINCE",
  appraisedScore: 59,
  clusterId: "khoi-1",
});
const changed = (changes: object): Nomination => ({ ...waiting, ...changes });

it.each([
  ["that waits for its bloc", {}, undefined],
  ["for a national award", { award: "FLAG_VCA" }, "not-waiting"],
  ["without a score", { appraisedScore: undefined }, "not-waiting"],
  ["that was returned", { state: "returned" }, "not-waiting"],
  ["that has passed its vote", { current: 1 }, "not-waiting"],
  ["that was scored on a scale", { scoreSheet: { lines: [] } }, undefined],
  ["that a vote left undecided", { eventKinds: ["undecided"] }, "vote"],
  ["in a meeting's record", { blocMeeting: { id: anId("m", 1) } }, "meeting"],
])("finds the lock of a dossier %s", (_case, changes, lock) => {
  expect(findScoreLock(changed(changes))).toBe(lock);
});

it.each([
  [[1, 2], "meeting"],
  [[2, 3], undefined],
])("locks only the dossiers %j of a sent record, before it has reached them", (numbers, lock) => {
  const entries = numbers.map((number) => ({ nominationId: anId("n", number) }));
  expect(findScoreLock(waiting, { sessions: [], meetings: [{ entries }] } as BlocHistory)).toBe(lock);
});

it("lets a dossier's writer neither correct its score nor confirm a correction", () => {
  const reviewer = signedInAs("lan");
  const proposedScore = { score: 95, reason: "Gõ nhầm", by: signedInAs("desk").person, at };
  const mayAct = (nomination: Nomination) => [
    findScoreCorrectorSeat(reviewer, nomination) !== undefined,
    isSecondScorer(nomination, reviewer.person),
  ];
  expect(mayAct(changed({ proposedScore }))).toEqual([true, true]);
  expect(mayAct(waiting)).toEqual([true, false]);
  expect(mayAct(changed({ proposedScore, writing: { personId: "lan" } }))).toEqual([false, false]);
});

it.each([
  [{}, true],
  [{ clusterId: "khoi-2" }, false],
  [{ seasonId: "chuyen-de" }, false],
])("stops only its own bloc in its own season: %j", (changes, waits) => {
  expect(findBlocCorrection(changed(changes), [waiting])).toBe(waits ? waiting : undefined);
});

it("does not take the dossiers without a bloc for one bloc", () => {
  const unplaced = changed({ clusterId: undefined });
  expect(findBlocCorrection(unplaced, [unplaced])).toBeUndefined();
});

it("lets a bloc wait for the oldest of its corrections", () => {
  const correctedAt = (at: string) =>
    changed({ proposedScore: { score: 95, reason: "Gõ nhầm", by: signedInAs("lan").person, at } });
  const [newer, older] = [correctedAt("2022-10-11T03:00:00.000Z"), correctedAt("2022-10-10T03:00:00.000Z")];
  expect(findBlocCorrection(waiting, [newer, older])).toBe(older);
});
