import type { Deps } from "#functions/ports/deps.ts";
import type { ChainHead } from "#schemas/audit/checkpoint.ts";
import { canonicalJson, genesisHash } from "#schemas/values/audit-chain.ts";
import { StaleWrite } from "./pure/errors.ts";
import { reportFailure } from "./report-failure.ts";
import { retryOnConflict } from "./retry-on-conflict.ts";

const maxAttempts = 8;

function reportCheckpointFailure(error: unknown): void {
  reportFailure(error, { metric: "CheckpointFailures", operation: "Write audit checkpoint" });
}

/**
 * Writes the next signed audit checkpoint, with the head of every chain that changed since the last one. Rewriting a
 * chain afterwards no longer matches it. `untrackedHeads` are heads whose changes `pendingHeads` does not record.
 * Idempotent, and cheap when nothing changed.
 */
export async function writeAuditCheckpoint(
  deps: Pick<Deps, "checkpoints" | "clock" | "hasher" | "pendingHeads">,
  untrackedHeads: readonly ChainHead[] = [],
): Promise<void> {
  const { checkpoints, clock, hasher, pendingHeads } = deps;
  const writeNext = async (): Promise<void> => {
    const moved = await pendingHeads.listAll();
    if (moved.length + untrackedHeads.length === 0) return;
    const last = await checkpoints.findLatest();
    const checkpointed = new Set(last?.heads.map(canonicalJson));
    const heads = [...moved, ...untrackedHeads.filter((head) => !checkpointed.has(canonicalJson(head)))];
    if (heads.length === 0) return;
    const next = {
      number: (last?.number ?? 0) + 1,
      at: clock.now(),
      heads,
      previous: last ? hasher(canonicalJson(last)) : genesisHash,
    };
    if (!(await checkpoints.add(next))) throw new StaleWrite(`Another writer took audit checkpoint ${next.number}`);
    await pendingHeads.markCheckpointed(moved);
  };
  // The heads stay pending if every attempt loses, so a later checkpoint includes them.
  await retryOnConflict(writeNext, { maxAttempts, onExhausted: reportCheckpointFailure });
}

/** Writes an audit checkpoint, and reports a failure instead of throwing so that the caller's action still succeeds. */
export async function tryWriteAuditCheckpoint(deps: Parameters<typeof writeAuditCheckpoint>[0]): Promise<void> {
  try {
    await writeAuditCheckpoint(deps);
  } catch (error) {
    // The hourly sweep writes the checkpoint instead.
    reportCheckpointFailure(error);
  }
}
