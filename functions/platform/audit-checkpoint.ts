import type { ChainHead } from "../../schemas/checkpoint.ts";
import { canonicalJson, genesisHash } from "../../schemas/values/audit-chain.ts";
import { reportFailure } from "./report-failure.ts";
import type { Deps } from "../ports/deps.ts";

const maxAttempts = 8;

/**
 * Writes the next signed audit checkpoint, with the head of every chain that changed since the last
 * one. Rewriting a chain afterwards no longer matches it. `untrackedHeads` are heads whose changes
 * `movedHeads` does not record. Idempotent, and cheap when nothing changed.
 */
export const writeAuditCheckpoint =
  (deps: Pick<Deps, "checkpoints" | "clock" | "digester" | "movedHeads">) =>
  async (untrackedHeads: readonly ChainHead[] = []): Promise<void> => {
    const { checkpoints, clock, digester, movedHeads } = deps;
    for (let attempt = 1; attempt <= maxAttempts; attempt += 1) {
      const moved = await movedHeads.listAll();
      if (moved.length + untrackedHeads.length === 0) return;
      const last = await checkpoints.findLatest();
      const checkpointed = new Set(last?.heads.map(canonicalJson));
      const heads = [
        ...moved,
        ...untrackedHeads.filter((head) => !checkpointed.has(canonicalJson(head))),
      ];
      if (heads.length === 0) return;
      const next = {
        number: (last?.number ?? 0) + 1,
        at: clock.now(),
        heads,
        previous: last ? digester(canonicalJson(last)) : genesisHash,
      };
      // Another writer took this checkpoint number. The remaining heads go into the next one.
      if (!(await checkpoints.add(next))) continue;
      await movedHeads.markCheckpointed(moved);
      return;
    }
  };

/**
 * Writes an audit checkpoint, and reports a failure instead of throwing so that the caller's action
 * still succeeds.
 */
export const tryWriteAuditCheckpoint = async (
  deps: Parameters<typeof writeAuditCheckpoint>[0],
): Promise<void> => {
  try {
    await writeAuditCheckpoint(deps)();
  } catch (error) {
    // The hourly sweep writes the checkpoint instead.
    reportFailure(error, {
      metric: "CheckpointFailures",
      operation: "Write audit checkpoint",
    });
  }
};
