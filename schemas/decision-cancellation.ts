import * as z from "zod";
import { Actor } from "./nominations/event.ts";
import { Id, Instant } from "./primitives.ts";

/**
 * Why a decision will never be issued: the desk withdrew it, the signer sent it back, no awardee remains, or a
 * nomination is frozen.
 */
export const DecisionCancellation = z.object({
  at: Instant,
  why: z.enum(["by-desk", "by-signer", "nobody-left", "frozen", "blocked"]),
  /** For `blocked`: the nominations that the draft which replaces this one leaves out. */
  leftOut: z.array(Id).optional(),
  reason: z.string().optional(),
  by: Actor,
});
export type DecisionCancellation = z.infer<typeof DecisionCancellation>;
