import type { Checkpoint, ChainHead, LoadedCheckpoint } from "#schemas/audit/checkpoint.ts";
import type { Lagging } from "./paging.ts";

/**
 * Returns the SHA-256 fingerprints of the public keys that an audit relies on: for decisions, ballots (`stamps`) and
 * checkpoints.
 */
export type AuditKeyFingerprintLoader = () => Promise<Readonly<Record<"decisions" | "stamps" | "checkpoints", string>>>;

/** Tracks the heads of the hash chains that changed since the last checkpoint. */
export type PendingHeadStore = {
  readonly listAll: () => Lagging<ChainHead[]>;
  /** Removes checkpointed heads from the list, unless they have changed again. */
  readonly markCheckpointed: (heads: readonly ChainHead[]) => Promise<void>;
};

/** Write-once storage for signed audit checkpoints, each chained to the previous one. */
export type CheckpointStore = {
  readonly findLatest: () => Promise<Checkpoint | undefined>;
  /** Signs and stores a checkpoint. Returns false if its number already exists. */
  readonly add: (checkpoint: Checkpoint) => Promise<boolean>;
  /** Lists the first stored version of each checkpoint, ordered by number. */
  readonly listAll: () => Promise<LoadedCheckpoint[]>;
};
