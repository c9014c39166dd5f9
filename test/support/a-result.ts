import type { CandidateResult, SessionResult } from "#schemas/votes/session.ts";
import { anId } from "./a-session.ts";

/** The stored verdicts, by what they mean for the nominee. */
const verdicts = {
  won: { outcome: "chosen", why: "passed", rank: 1 },
  "runner-up": { outcome: "chosen", why: "passed", rank: 2, runnerUp: true },
  outranked: { outcome: "not-chosen", why: "beyond-quota", rank: 3 },
  failed: { outcome: "not-chosen", why: "below-threshold" },
  returned: { outcome: "returned", why: "asked-to-supplement" },
  tied: { outcome: "second-round", why: "tie-at-last-place", rank: 2 },
  "still tied": { outcome: "not-chosen", why: "tie-at-last-place", rank: 2 },
  waits: { outcome: "waiting", why: "no-quorum" },
  "on hold": { outcome: "waiting", why: "frozen" },
  "won, but on hold": { outcome: "waiting", why: "frozen", rank: 1 },
} as const satisfies Record<string, Partial<CandidateResult>>;

export type VerdictName = keyof typeof verdicts;

/** Builds a nominee's stored result. Its counts are the same for every verdict. */
export const aResult = (
  number: number,
  verdict: VerdictName,
  overrides: Partial<CandidateResult> = {},
): CandidateResult => ({
  nominationId: anId("n", number),
  name: `HTX số ${number}`,
  award: "FLAG_VCA",
  agree: 4,
  disagree: 1,
  returned: 1,
  abstain: 1,
  recused: 0,
  absent: 1,
  members: 8,
  basis: 8,
  needed: 4,
  unanimous: false,
  reasons: ["Thiếu biên bản"],
  entries: [{ code: "A1", choice: "agree" }],
  ...verdicts[verdict],
  ...overrides,
});

/** Builds a counted round with one verdict per nominee of the list. A `-` is a nominee that is not in the round. */
export const aRound = (round: number, names: readonly (VerdictName | "-")[]): SessionResult => ({
  round,
  members: 8,
  mayVote: 8,
  present: 7,
  quorum: 6,
  quorate: true,
  candidates: names.flatMap((name, index) => (name === "-" ? [] : [aResult(index + 1, name)])),
  digest: String(round).repeat(64),
  countedAt: `2022-10-1${round}T10:00:00.000Z`,
});

/** The inverse of `anId`. */
export const toNumber = (id: string): number => Number(id.slice(2));
