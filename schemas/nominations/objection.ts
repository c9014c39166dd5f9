import * as z from "zod";
import { Email, Id, Instant, PositiveInt } from "../primitives.ts";

/** An objection to a nomination, before the objector's email address is verified. */
export const ObjectionInput = z.object({
  nominationId: Id,
  name: z.string().min(1).max(120),
  text: z.string().min(1).max(4000),
});
export type ObjectionInput = z.infer<typeof ObjectionInput>;

/**
 * A verified objection. It is stored outside the nomination's audit trail, which is widely readable and append-only.
 * Only the desk sees who objected; the text enters the trail with the answer.
 */
export const Objection = ObjectionInput.extend({
  number: PositiveInt,
  email: Email,
  /** The nominee's name at the time. */
  nominee: z.string(),
  at: Instant,
  answeredAt: Instant.optional(),
  /** Set if its author's erasure was recorded while it was open. The answer then erases her name and address. */
  erasureAskedAt: Instant.optional(),
});
export type Objection = z.infer<typeof Objection>;

/** The desk's finding on an objection. A `vague` one names no facts and needs no investigation. */
export const ObjectionFinding = z.enum(["unfounded", "founded", "vague"]);
export type ObjectionFinding = z.infer<typeof ObjectionFinding>;

export const objectionAnswerMailId = ({ nominationId, number }: Pick<Objection, "nominationId" | "number">): string =>
  `objection-answered-${nominationId}-${number}`;
