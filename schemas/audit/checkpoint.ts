import * as z from "zod";
import { Digest, Instant, PositiveInt } from "../primitives.ts";

/** The head of a hash chain: its length and the digest of its last entry. */
export const ChainHead = z.object({
  /**
   * What the chain covers: a nomination's events, a session's nominee list or counted rounds, a decision's file, the
   * seat log, or the ballots in a box. `record` is the whole of a finished session or decision.
   */
  kind: z.enum(["nomination", "list", "session", "decision", "record", "seats", "box"]),
  id: z.string(),
  /** A display name, for reporting a record that has been deleted. */
  name: z.string().optional(),
  count: PositiveInt,
  head: Digest,
});
export type ChainHead = z.infer<typeof ChainHead>;

/**
 * An audit checkpoint: the heads of all chains that changed since the previous checkpoint, and that checkpoint's
 * digest.
 */
export const Checkpoint = z.object({
  number: PositiveInt,
  at: Instant,
  previous: Digest,
  heads: z.array(ChainHead).min(1),
});
export type Checkpoint = z.infer<typeof Checkpoint>;

/** An audit checkpoint with its signature, as stored. */
export const SignedCheckpoint = z.object({ checkpoint: Checkpoint, signature: z.base64() });

/** A checkpoint loaded by its number. `checkpoint` is undefined if its signature is not valid. */
export type LoadedCheckpoint = {
  readonly number: number;
  readonly checkpoint: Checkpoint | undefined;
};
