import type { Head } from "../../schemas/checkpoint.ts";
import { canonical, chainStart } from "../../schemas/values/audit-chain.ts";
import { reportFailure } from "./report-failure.ts";
import type { World } from "../ports/deps.ts";

const tries = 8;

/**
 * Gathers where every chain ends that moved since the last checkpoint, and signs it as the next one.
 * What is written later over a sealed end no longer fits it. `others` are ends that nobody notes when
 * they move. Safe to repeat, and cheap when nothing moved.
 */
export const sealHeads =
  (world: Pick<World, "checkpoints" | "clock" | "digester" | "movedHeads">) =>
  async (others: readonly Head[] = []): Promise<void> => {
    const { checkpoints, clock, digester, movedHeads } = world;
    for (let attempt = 1; attempt <= tries; attempt += 1) {
      const moved = await movedHeads.all();
      if (moved.length + others.length === 0) return;
      const last = await checkpoints.newest();
      const held = new Set(last?.heads.map(canonical));
      const heads = [...moved, ...others.filter((head) => !held.has(canonical(head)))];
      if (heads.length === 0) return;
      const next = {
        number: (last?.number ?? 0) + 1,
        at: clock.now(),
        heads,
        previous: last ? digester(canonical(last)) : chainStart,
      };
      // Somebody else sealed at the same moment: what is left goes into the next one.
      if (!(await checkpoints.add(next))) continue;
      await movedHeads.sealed(moved);
      return;
    }
  };

/** The same after something that must not fail for it: the sweep seals what was left. */
export const sealHeadsNow = async (world: Parameters<typeof sealHeads>[0]): Promise<void> => {
  try {
    await sealHeads(world)();
  } catch (error) {
    // The hourly run writes it.
    reportFailure(error, {
      metric: "CheckpointFailures",
      operation: "Write audit checkpoint",
    });
  }
};
