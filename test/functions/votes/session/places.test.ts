// The expected values come from "Limited places" and "Blocs" in functions/votes/README.md, and from "Vote regulations"
// in functions/registry/README.md.

import { describe, expect, it } from "vitest";
import {
  countTakenPlaces,
  type PlaceHolders,
  remainingBlocPlaces,
  remainingFlagPlaces,
} from "#functions/votes/session/places.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { PlacesByKind } from "#schemas/votes/vote-rule.ts";
import { aMeeting } from "#test/support/a-meeting.ts";
import { aRound, type VerdictName } from "#test/support/a-result.ts";
import { aCandidate, aSession } from "#test/support/a-session.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

const season = { ...sampleRegistry.seasons[0]!, flagsPerCluster: 3 };

const announced = (verdicts: VerdictName[], overrides: Partial<Session> = {}) =>
  aSession(
    { nominees: verdicts.length },
    { state: "announced", flagPlaces: 3, results: [aRound(1, verdicts)], ...overrides },
  );
const open = (nominees: number, overrides: Partial<Session>) => aSession({ nominees }, overrides);
const holders = (some: Partial<PlaceHolders>): PlaceHolders => ({ earlier: [], meetings: [], ...some });

describe("a cluster has three flags a year", () => {
  const withCertificate = { candidates: [aCandidate(1, { award: "MERIT_BCH" }), aCandidate(2)] };

  it.each<[string, Partial<PlaceHolders>, number]>([
    ["before any vote", {}, 3],
    ["after a vote with one winner", { earlier: [announced(["won", "failed", "outranked"])] }, 2],
    ["after two votes", { earlier: [announced(["won"]), announced(["won", "won"])] }, 0],
    ["after a winner on hold, whose flag stays free", { earlier: [announced(["won, but on hold"])] }, 3],
    ["after a vote that also gave a certificate", { earlier: [announced(["won", "won"], withCertificate)] }, 2],
    ["after a cancelled vote", { earlier: [open(2, { flagPlaces: 3, state: "cancelled" })] }, 3],
    ["during a vote on one nominee", { earlier: [open(1, { flagPlaces: 3 })] }, 2],
    ["during a vote on four nominees for two flags", { earlier: [open(4, { flagPlaces: 2 })] }, 1],
    ["after a meeting that ranked two of three", { meetings: [aMeeting([{ rank: 1 }, { rank: 2 }, {}])] }, 1],
    ["after a vote and a meeting", { earlier: [announced(["won"])], meetings: [aMeeting([{ rank: 1 }])] }, 1],
  ])("%s", (_case, some, free) => {
    const quota = { seasonPlaces: 3, byKind: undefined, allianceIds: [], ...holders(some) };
    expect(remainingFlagPlaces(quota)).toEqual({ flagPlaces: free });
    expect(countTakenPlaces(season, holders(some))).toEqual({ flags: 3 - free, merits: 0 });
  });
});

describe("a regulation gives one flag to an alliance and two to cooperatives", () => {
  /** Nominees 1 and 2 are alliances. */
  const allianceIds = ["htx-1", "htx-2"];
  const split = (alliance: number, cooperative: number): PlacesByKind => ({ alliance, cooperative });
  const ranked = (...kinds: (keyof PlacesByKind)[]) => [
    aMeeting(kinds.map((placeKind, index) => ({ placeKind, rank: index + 1 }))),
  ];

  it.each<[string, number, Partial<PlaceHolders>, number, PlacesByKind | undefined]>([
    // case, the season's flags, other votes, free flags, their split
    ["the split applies", 3, {}, 3, split(1, 2)],
    ["it also limits a season with more flags", 4, {}, 3, split(1, 2)],
    ["it does not apply in a season with too few", 2, {}, 2, undefined],
    ["an alliance has won", 3, { earlier: [announced(["won", "failed", "failed"])] }, 2, split(0, 2)],
    ["a cooperative has won", 3, { earlier: [announced(["failed", "failed", "won"])] }, 2, split(1, 1)],
    ["two alliances won before the regulation", 4, { earlier: [announced(["won", "won"])] }, 2, split(0, 2)],
    ["that leaves too few for the split", 3, { earlier: [announced(["won", "won"])] }, 1, undefined],
    [
      "an open vote may give one of each",
      3,
      { earlier: [open(5, { flagPlaces: 2, placesByKind: split(1, 1) })] },
      1,
      split(0, 1),
    ],
    [
      "an open vote without a split may give its flag to either kind",
      3,
      { earlier: [open(5, { flagPlaces: 1 })] },
      1,
      split(0, 1),
    ],
    ["a meeting ranked a cooperative", 3, { meetings: ranked("cooperative") }, 2, split(1, 1)],
    ["a meeting ranked two alliances", 4, { meetings: ranked("alliance", "alliance") }, 2, split(0, 2)],
  ])("%s", (_case, seasonPlaces, some, flagPlaces, placesByKind) => {
    const quota = { seasonPlaces, byKind: split(1, 2), allianceIds, ...holders(some) };
    expect(remainingFlagPlaces(quota)).toEqual({ flagPlaces, placesByKind });
  });

  it.each([
    [split(0, 0), { flagPlaces: 3 }],
    [split(1, 1), { flagPlaces: 2, placesByKind: split(1, 1) }],
    [split(0, 3), { flagPlaces: 3, placesByKind: split(0, 3) }],
  ])("another split, %j, gives %j", (byKind, expected) => {
    expect(remainingFlagPlaces({ seasonPlaces: 3, byKind, allianceIds, earlier: [] })).toEqual(expected);
  });
});

describe("a bloc has two flags and three certificates", () => {
  const provincial = { ...season, allianceId: "lm-kon-tum", flagsPerCluster: 2, meritsPerCluster: 3 };
  const meeting = aMeeting([{ rank: 1 }, { rank: 2, runnerUp: true }, { rank: 3, runnerUp: true }, {}]);

  it.each<[string, Partial<PlaceHolders>, number, number]>([
    ["before any vote", {}, 2, 3],
    ["after a vote that gave one of each", { earlier: [announced(["won", "runner-up", "outranked"])] }, 1, 2],
    ["during a vote on one nominee", { earlier: [open(1, { flagPlaces: 2, meritPlaces: 3 })] }, 1, 3],
    [
      "during a vote on five nominees for three places",
      { earlier: [open(5, { flagPlaces: 1, meritPlaces: 2 })] },
      1,
      1,
    ],
    ["during a vote on five nominees for one flag alone", { earlier: [open(5, { flagPlaces: 1 })] }, 1, 3],
    ["after a meeting", { meetings: [meeting] }, 1, 1],
    ["never fewer than none", { meetings: [meeting, meeting, meeting] }, 0, 0],
  ])("%s", (_case, some, flags, merits) => {
    expect(remainingBlocPlaces(provincial, holders(some))).toEqual({ flags, merits });
  });

  it("has no certificates unless its season gives some", () => {
    expect(remainingBlocPlaces({ ...provincial, meritsPerCluster: undefined }, holders({})).merits).toBe(0);
  });
});
