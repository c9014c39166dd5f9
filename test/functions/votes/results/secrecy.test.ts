// The expected values come from "Secrecy" in functions/votes/README.md.

import { describe, expect, it } from "vitest";
import { publishedResults } from "#functions/votes/results/secrecy.rules.ts";
import type { CandidateResult, SessionResult } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { aResult, aRound } from "#test/support/a-result.ts";
import { anId } from "#test/support/a-session.ts";
import { rules } from "#test/support/vote-rules.ts";

type Setting = Partial<SessionResult> & { rule?: VoteRule; later?: SessionResult[] };

function publish(candidates: CandidateResult[], { rule = rules["a cluster"], later = [], ...overrides }: Setting) {
  const round = { ...aRound(1, []), candidates, ...overrides };
  return publishedResults({ results: [round, ...later], rules: { FLAG_VCA: rule } }, round);
}

const unanimous = (agree: number) => ({ agree, disagree: 0, returned: 0, abstain: 0, unanimous: true });
const withdrawn = [anId("n", 1)];

describe("a nominee's counts", () => {
  it.each<[string, CandidateResult, Setting]>([
    ["it won", aResult(1, "won"), {}],
    ["it failed", aResult(1, "failed"), {}],
    ["it is returned, with the members' reasons", aResult(1, "returned"), {}],
    ["it had three ballots", aResult(1, "won", unanimous(3)), {}],
    ["another nominee withdrew", aResult(1, "won"), { withdrawn: [anId("n", 2)] }],
    [
      "it was on hold before data format 14",
      aResult(1, "on hold"),
      { rule: { ...rules["a cluster"], withholdsFrozen: undefined } },
    ],
  ])("are published whole if %s", (_case, result, setting) => {
    expect(publish([result], setting)).toStrictEqual([result]);
  });

  it.each<[string, CandidateResult, Setting, object]>([
    // case, stored result, setting, what is said beside the withheld counts
    ["the vote had no quorum", aResult(1, "waits"), { quorate: false }, {}],
    ["the vote had no quorum, whatever the verdict", aResult(1, "failed"), { quorate: false }, {}],
    ["it had only two ballots", aResult(1, "waits", unanimous(2)), {}, {}],
    ["an older vote passed it with two", aResult(1, "won", unanimous(2)), {}, {}],
    ["it waits for missing voters", aResult(1, "waits"), {}, { isFailedBySilence: true }],
    ["it is on hold at the count", aResult(1, "won, but on hold"), {}, { isFrozenAtCount: true }],
    [
      "it is on hold at the next round's count",
      aResult(1, "tied"),
      { later: [aRound(2, ["on hold"])] },
      { isFrozenAtCount: true },
    ],
    ["it withdrew, so that only the early voters answered", aResult(1, "failed"), { withdrawn }, { absent: 0 }],
  ])("stay secret if %s", (_case, result, setting, remarks) => {
    const { rank: _rank, ...unranked } = result;
    const blank = { agree: 0, disagree: 0, returned: 0, abstain: 0, unanimous: false, reasons: [], entries: [] };
    expect(publish([result], setting)).toStrictEqual([{ ...unranked, ...blank, withheld: true, ...remarks }]);
  });
});

describe("a rival's rank", () => {
  it.each<[string, CandidateResult, number | undefined]>([
    ["is shown beside a published nominee", aResult(1, "won"), 3],
    [
      "is hidden beside a ranked nominee with secret counts, which it would narrow down",
      aResult(1, "won", unanimous(2)),
      undefined,
    ],
    ["is shown beside a secret nominee without a rank", aResult(1, "waits"), 3],
    ["is shown beside a nominee on hold, for a bloc's submission", aResult(1, "won, but on hold"), 3],
  ])("%s", (_case, result, rank) => {
    const [, rival] = publish([result, aResult(2, "outranked")], {});
    expect([rival?.rank, rival?.agree]).toEqual([rank, 4]);
  });
});
