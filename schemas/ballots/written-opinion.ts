import * as z from "zod";
import { StampedBallot } from "./ballot-box.ts";
import { PinnedScan } from "./opinion.ts";
import { Id, Instant, Slug } from "../primitives.ts";
import { Answer, Receipt } from "../session.ts";

/** What a person reads on a paper; with the receipt once a ballot was made of it. */
export const PaperReading = z.object({
  answers: z.array(Answer).min(1),
  receipt: Receipt.optional(),
});
export type PaperReading = z.infer<typeof PaperReading>;

/** A reading as it is kept: sealed, so that only whoever may see the paper itself can read it. */
const KeptReading = z.object({ by: Slug, at: Instant, sealed: z.string() });

/**
 * The ballot that two people agree on, together with whose it is. It is kept wrapped until the closing, so
 * that nobody who reads the tables can use it for somebody else, or know it again in the box.
 */
export const AgreedBallot = z.object({
  personId: Slug,
  enteredBy: Slug,
  comparedBy: Slug,
  ballot: StampedBallot,
});
export type AgreedBallot = z.infer<typeof AgreedBallot>;

/**
 * The paper of an absent member for one round, typed in by one person and once more by another. Until
 * both have read the same it is no ballot, and a ballot of the member's own always goes before it.
 */
export const WrittenOpinion = z.object({
  sessionId: Id,
  round: z.int().positive(),
  personId: Slug,
  scan: PinnedScan,
  /** By whoever runs the session. */
  entered: KeptReading,
  /** By somebody else, who has not seen the first reading; not kept twice once both are alike. */
  compared: KeptReading.optional(),
  /** Nominees on whom the two readings differ. */
  differing: z.array(Id).optional(),
  /** The ballot that both readings come to, wrapped for the count; it waits for the closing. */
  ready: z.string().min(1).optional(),
  version: z.int().nonnegative(),
});
export type WrittenOpinion = z.infer<typeof WrittenOpinion>;
