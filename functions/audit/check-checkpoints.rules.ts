import type { Checkpoint, Head, KeptCheckpoint } from "../../schemas/checkpoint.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { Session } from "../../schemas/session.ts";
import type { Check } from "../../schemas/verification.ts";
import { canonical, chainStart } from "../../schemas/values/audit-chain.ts";

/** An end of a chain as a checkpoint sealed it. */
type SealedHead = Head & { readonly by: Pick<Checkpoint, "number" | "at"> };

/** What all checkpoints say, and from when to when they do. */
export type Sealed = {
  readonly heads: readonly SealedHead[];
  readonly first: Instant | undefined;
  readonly last: Instant | undefined;
};

/** Replays the chain of checkpoints, and gathers what those with the system's signature have sealed. */
export const readSealed = (
  kept: readonly KeptCheckpoint[],
  sha256: (text: string) => string,
): { readonly check: Check; readonly sealed: Sealed } => {
  const signed = kept.flatMap(({ checkpoint }) => checkpoint ?? []);
  const last = signed.at(-1);
  const byNumber = new Map(signed.map((one) => [one.number, one]));
  const numbers = Array.from({ length: last?.number ?? 0 }, (_, at) => at + 1);
  const newest = last ? `${signed.length}, the newest of ${last.at}` : "none yet";
  return {
    check: {
      checked: `Checkpoints: ${newest}; each signed by the system's key, and chained to the one before it.`,
      differences: [
        ...kept
          .filter(({ checkpoint }) => !checkpoint)
          .map(({ number }) => `checkpoint ${number} does not bear the system's signature`),
        ...numbers.flatMap((number) => {
          const one = byNumber.get(number);
          if (!one) {
            const there = kept.some((other) => other.number === number);
            return there ? [] : [`checkpoint ${number} was removed`];
          }
          const before = byNumber.get(number - 1);
          if (number > 1 && !before) return [];
          const previous = before ? sha256(canonical(before)) : chainStart;
          return one.previous === previous
            ? []
            : [`checkpoint ${number} does not follow the one before it`];
        }),
      ],
    },
    sealed: {
      heads: signed.flatMap(({ heads, number, at }) =>
        heads.map((head) => ({ ...head, by: { number, at } })),
      ),
      first: signed[0]?.at,
      last: last?.at,
    },
  };
};

/** A chain as it stands now: the digest of each of its parts, and when each was added, where that is known. */
export type StandingChain = Pick<Head, "kind" | "id"> & {
  readonly called: string;
  readonly parts: readonly { readonly hash: string; readonly at?: Instant }[];
};

/** Writing and sealing go on side by side; what is older than this should have been sealed. */
const margin = 3_600_000;

/** Holds chains as they stand against every end of theirs that was sealed. */
export const checkSealed = (chains: readonly StandingChain[], sealed: Sealed): Check => {
  const own = chains.map((chain) => ({
    chain,
    heads: sealed.heads.filter(({ kind, id }) => kind === chain.kind && id === chain.id),
  }));
  const older = own.filter(({ heads }) => heads.length === 0).length;
  const without =
    older === 0
      ? ""
      : `; ${older} are of before the first checkpoint, or newer than the last, and nothing proves that they were not written anew since`;
  return {
    checked: `Sealed ends: ${own.length - older} chains held against the checkpoints that sealed them${without}.`,
    differences: own.flatMap(({ chain, heads }) => [
      ...changedSince(chain, heads),
      ...neverSealed(chain, heads, sealed),
    ]),
  };
};

const changedSince = (
  { kind, called, parts }: StandingChain,
  heads: readonly SealedHead[],
): string[] => {
  const wrong = heads.find(({ count, head }) => parts[count - 1]?.hash !== head);
  if (!wrong) return [];
  const { count, by } = wrong;
  const seal = `checkpoint ${by.number} of ${by.at}`;
  if (kind === "decision") return [`${called}: its file is another than ${seal} sealed`];
  return parts.length < count
    ? [
        `${called}: ${seal} sealed ${count} entries, and ${parts.length} are left: the last were taken away`,
      ]
    : [`${called}: changed since ${seal} sealed it, in entry ${count} or before`];
};

/** How checkpoints name the box of a round. */
export const boxName = (sessionId: string, round: number): string => `${sessionId} ${round}`;

/** Whether as many ballots were counted as had been in the box: one may have been taken out with its marker. */
export const checkBallotsLeft = (sessions: readonly Session[], { heads }: Sealed): Check => ({
  checked:
    "Ballots counted, held against how many the checkpoints saw in each box while it was open.",
  differences: sessions.flatMap(({ id, title, results }) =>
    results.flatMap(({ round, present }) => {
      const most = heads.find(
        ({ kind, id: box, count }) =>
          kind === "box" && box === boxName(id, round) && count > present,
      );
      return most
        ? [
            `${title}, round ${round}: checkpoint ${most.by.number} of ${most.by.at} saw ${most.count} ballots, and ${present} were counted: some were taken out`,
          ]
        : [];
    }),
  ),
});

/** Entries that no checkpoint holds, though one was written well after them: they were slipped in, or kept from it. */
const neverSealed = (
  { called, parts }: StandingChain,
  heads: readonly SealedHead[],
  { first, last }: Sealed,
): string[] => {
  const reached = Math.max(0, ...heads.map(({ count }) => count));
  const at = parts[reached]?.at;
  if (at === undefined || first === undefined || last === undefined) return [];
  const known = heads.length > 0 || at >= first;
  return known && Date.parse(at) + margin < Date.parse(last)
    ? [
        `${called}: entry ${reached + 1} of ${at} is in no checkpoint, though some were written since`,
      ]
    : [];
};
