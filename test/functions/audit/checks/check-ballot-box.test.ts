import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { checkBallotBox, type BoxContents } from "#functions/audit/checks/check-ballot-box.rules.ts";
import { aCountedSession } from "#test/support/a-counted-session.ts";
import { anId } from "#test/support/a-session.ts";

const { session, result, found, ballots } = aCountedSession();
const differences = (overrides: Partial<BoxContents>, checkedResult = result) =>
  checkBallotBox(session, checkedResult, { ...found, ...overrides }, sha256Hex).differences;
const box = (overrides: Partial<BoxContents["box"]>) => ({ box: { ...found.box, ...overrides } });

describe("checkBallotBox", () => {
  it("passes for an untouched ballot box", () => {
    expect(differences({})).toEqual([]);
  });

  it.each([
    ["it is open", box({ state: "open" }), "state of the box: the record says open, but it is closed"],
    ["its count differs", box({ cast: 6 }), "voter markers: the record says 6, but it is 5"],
    ["its member count differs", box({ members: 7 }), "members who may vote: the record says 7, but it is 6"],
    [
      "a ballot is missing",
      { encrypted: 4, ballots: ballots.slice(1) },
      "ballots counted: the record says 5, but it is 4",
    ],
    [
      "a ballot cannot be decrypted",
      { ballots: ballots.slice(1) },
      "1 sealed ballot cannot be decrypted with the round's key: the content was altered or belongs elsewhere",
    ],
    [
      "a marker belongs to a non-member",
      { markers: ["voter-1", "voter-2", "voter-3", "voter-4", "voter-9"] },
      "1 voter marker does not belong to an eligible voter",
    ],
    [
      "a marker moved among members of the same rights",
      { markers: ["voter-1", "voter-2", "voter-3", "voter-4", "voter-6"] },
      "the voter markers differ from the voters who were counted",
    ],
    [
      "a marker moved from a recused member",
      { markers: ["voter-6", "voter-2", "voter-3", "voter-4", "voter-5"] },
      "the nominees on the ballots differ from those the marked voters may vote on",
    ],
    ["a marker is stored under the wrong key", { inPlace: 4 }, "1 voter marker is stored under another person's key"],
    [
      "a ballot is stored under another id",
      { misplaced: 1 },
      "1 ballot is stored under an id that does not match the receipt",
    ],
    [
      "a ballot is duplicated",
      { ballots: [...ballots.slice(0, 4), ballots[1]!] },
      "the count would reject this box: a ballot is in the box twice",
    ],
    [
      "a ballot is of another session",
      { ballots: [...ballots.slice(0, 4), { ...ballots[4]!, sessionId: anId("s", 9) }] },
      "the count would reject this box: a ballot belongs to another session or round",
    ],
  ])("reports a difference when %s", (_when, overrides, expected) => {
    expect(differences(overrides)).toContain(expected);
  });

  it("reports a difference when a member was replaced or their recusals changed", () => {
    const [first, ...rest] = session.electorate;
    for (const other of [
      { ...first!, personId: "voter-9" },
      { ...first!, recusedFrom: [] },
    ]) {
      const changed = { ...session, electorate: [other, ...rest] };
      expect(checkBallotBox(changed, result, found, sha256Hex).differences).toContain(
        "the members or nominees differ from those who were counted",
      );
    }
  });

  it("accepts ballots that were cast before and after a nominee withdrew", () => {
    const { nominationId } = session.candidates[0]!;
    const withdrawn = [{ nominationId, round: 1, at: result.countedAt }];
    const mixed = ballots.map((ballot, index) => ({
      ...ballot,
      answers: ballot.answers.filter((answer) => index < 2 || answer.nominationId !== nominationId),
    }));
    const check = (checked: typeof session) =>
      checkBallotBox(checked, result, { ...found, ballots: mixed }, sha256Hex).differences;
    expect(check({ ...session, withdrawn })).toEqual([]);
    expect(check(session)).toContain("the nominees on the ballots differ from those the marked voters may vote on");
  });

  it("detects a moved marker from the ballots' answers when an older result has no voter digest", () => {
    const { voters: _voters, ...older } = result;
    const markers = ["voter-6", "voter-2", "voter-3", "voter-4", "voter-5"];
    expect(differences({ markers }, older)).toEqual([
      "the nominees on the ballots differ from those the marked voters may vote on",
    ]);
  });
});

it("reports a change of voter for which the session records no handover", () => {
  const successions = [{ personId: "voter-6", at: result.countedAt }];
  expect(differences({}, { ...result, successions } as typeof result)).toContain(
    "1 seat had a different voter, but the session records no handover",
  );
});
