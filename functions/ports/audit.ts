import type { Checkpoint, Head, KeptCheckpoint } from "../../schemas/checkpoint.ts";

/** The same of every key that a proof rests on, by what it signs. */
export type ProvingKeys = () => Promise<
  Readonly<Record<"decisions" | "stamps" | "checkpoints", string>>
>;

/** Chains that moved since the last checkpoint. */
export type MovedHeads = {
  readonly all: () => Promise<Head[]>;
  /** Takes those off the list that have not moved again. */
  readonly sealed: (heads: readonly Head[]) => Promise<void>;
};

/** Signed checkpoints, each chained to the one before: written once, never replaced. */
export type Checkpoints = {
  readonly newest: () => Promise<Checkpoint | undefined>;
  /** Signs and keeps the next one; answers no when there is one of its number. */
  readonly add: (checkpoint: Checkpoint) => Promise<boolean>;
  /** By their numbers, each as it was first written. */
  readonly all: () => Promise<KeptCheckpoint[]>;
};
