import type { Chooser } from "../chooser.ts";
import type { World } from "../world/world.ts";

/** What a move needs while it plays one step. */
export type Play = {
  readonly world: World;
  readonly chooser: Chooser;
  /** In the finishing phase, nobody starts new work. */
  readonly isFinishing: boolean;
  /** Waits for what an action started, and checks its records and emails. */
  readonly settle: () => Promise<void>;
};
