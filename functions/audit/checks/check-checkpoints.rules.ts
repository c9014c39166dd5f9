import type { Checkpoint, ChainHead, LoadedCheckpoint } from "#schemas/audit/checkpoint.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Instant } from "#schemas/primitives.ts";
import { canonicalJson, genesisHash } from "#schemas/values/audit-chain.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { Session } from "#schemas/votes/session.ts";

/** The head of a hash chain, with the checkpoint that recorded it. */
type CheckpointedHead = ChainHead & { readonly by: Pick<Checkpoint, "number" | "at"> };

/** The chain heads recorded by all validly signed checkpoints, and the times of the first and last checkpoint. */
export type CheckpointedHeads = {
  readonly heads: readonly CheckpointedHead[];
  readonly first: Instant | undefined;
  readonly last: Instant | undefined;
};

/** Verifies the chain of checkpoints and collects the heads recorded by those with a valid signature. */
export function replayCheckpoints(
  stored: readonly LoadedCheckpoint[],
  sha256: (text: string) => string,
): { readonly check: VerificationCheck; readonly checkpointed: CheckpointedHeads } {
  const signed = stored.flatMap(({ checkpoint }) => checkpoint ?? []);
  const last = signed.at(-1);
  const byNumber = new Map(signed.map((entry) => [entry.number, entry]));
  const numbers = Array.from({ length: last?.number ?? 0 }, (_, at) => at + 1);
  const newest = last ? `${signed.length}, the latest at ${last.at}` : "none yet";
  return {
    check: {
      checked: `Checkpoints: ${newest}; each signed with the system's key and chained to the previous one.`,
      differences: [
        ...stored
          .filter(({ checkpoint }) => !checkpoint)
          .map(({ number }) => `checkpoint ${number} does not bear the system's signature`),
        ...numbers.flatMap((number) => {
          const entry = byNumber.get(number);
          if (!entry) {
            const isStored = stored.some((other) => other.number === number);
            return isStored ? [] : [`checkpoint ${number} was removed`];
          }
          const predecessor = byNumber.get(number - 1);
          if (number > 1 && !predecessor) return [];
          const previous = predecessor ? sha256(canonicalJson(predecessor)) : genesisHash;
          return entry.previous === previous ? [] : [`checkpoint ${number} is not chained to the previous one`];
        }),
      ],
    },
    checkpointed: {
      heads: signed.flatMap(({ heads, number, at }) => heads.map((head) => ({ ...head, by: { number, at } }))),
      first: signed[0]?.at,
      last: last?.at,
    },
  };
}

/**
 * The current state of a hash chain: each entry's hash and, if known, when it was added. `called` is its label in
 * reports.
 */
export type CurrentChain = Pick<ChainHead, "kind" | "id"> & {
  readonly called: string;
  readonly parts: readonly { readonly hash: string; readonly at?: Instant }[];
};

/**
 * Writes run concurrently with checkpointing, so only entries this much older than the last checkpoint must be covered.
 */
const checkpointMarginMs = 3_600_000;

/** Compares the current state of each hash chain with every head that a checkpoint recorded for it. */
export function checkChainHeads(chains: readonly CurrentChain[], checkpointed: CheckpointedHeads): VerificationCheck {
  const withHeads = chains.map((chain) => ({
    chain,
    heads: checkpointed.heads.filter(({ kind, id }) => kind === chain.kind && id === chain.id),
  }));
  const uncovered = withHeads.filter(({ heads }) => heads.length === 0).length;
  const caveat =
    uncovered === 0
      ? ""
      : `; ${uncovered} predate the first checkpoint or are newer than the last, so it cannot be proved that they were not rewritten`;
  return {
    checked: `Chain heads: ${withCount(withHeads.length - uncovered, "chain")} compared with the checkpoints that recorded them${caveat}.`,
    differences: withHeads.flatMap(({ chain, heads }) => [
      ...diffCheckpointedHeads(chain, heads),
      ...diffUncheckpointedEntries(chain, heads, checkpointed),
    ]),
  };
}

function diffCheckpointedHeads({ kind, called, parts }: CurrentChain, heads: readonly CheckpointedHead[]): string[] {
  const mismatch = heads.find(({ count, head }) => parts[count - 1]?.hash !== head);
  if (!mismatch) return [];
  const { count, by } = mismatch;
  const checkpointLabel = `checkpoint ${by.number} of ${by.at}`;
  if (kind === "decision") return [`${called}: the file differs from the one recorded by ${checkpointLabel}`];
  return parts.length < count
    ? [
        `${called}: ${checkpointLabel} recorded ${withCount(count, "entry", "entries")}, but only ${withCount(parts.length, "remains", "remain")}: the last ones were removed`,
      ]
    : [`${called}: changed since ${checkpointLabel} recorded it, at or before entry ${count}`];
}

/** Returns the id under which checkpoints record a round's ballot box. */
export const boxCheckpointId = (sessionId: string, round: number): string => `${sessionId} ${round}`;

/**
 * Checks that no round counted fewer ballots than a checkpoint saw in its box. Detects a ballot removed together with
 * its voter marker.
 */
export const checkNoBallotsRemoved = (
  sessions: readonly Session[],
  { heads }: CheckpointedHeads,
): VerificationCheck => ({
  checked: "Ballots counted, compared with the number that checkpoints recorded while each box was open.",
  differences: sessions.flatMap(({ id, title, results }) =>
    results.flatMap(({ round, present }) => {
      const higherHead = heads.find(
        ({ kind, id: box, count }) => kind === "box" && box === boxCheckpointId(id, round) && count > present,
      );
      return higherHead
        ? [
            `${title}, round ${round}: checkpoint ${higherHead.by.number} of ${higherHead.by.at} recorded ${withCount(higherHead.count, "ballot")}, but ${withCount(present, "was", "were")} counted: some were removed`,
          ]
        : [];
    }),
  ),
});

/**
 * Reports an entry that is in no checkpoint although one was written well after it. The entry was either backdated or
 * hidden from checkpointing.
 */
function diffUncheckpointedEntries(
  { called, parts }: CurrentChain,
  heads: readonly CheckpointedHead[],
  { first, last }: CheckpointedHeads,
): string[] {
  const coveredCount = Math.max(0, ...heads.map(({ count }) => count));
  const at = parts[coveredCount]?.at;
  if (at === undefined || first === undefined || last === undefined) return [];
  const shouldBeCovered = heads.length > 0 || at >= first;
  return shouldBeCovered && Date.parse(at) + checkpointMarginMs < Date.parse(last)
    ? [`${called}: entry ${coveredCount + 1} of ${at} is in no checkpoint, although later checkpoints exist`]
    : [];
}
