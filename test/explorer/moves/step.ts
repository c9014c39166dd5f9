import * as z from "zod";
import { Trait } from "../world/traits.ts";

/** A person or a seat, as `findPerson` reads it. */
const Who = z.string();

const Intent = z.object({
  /** The route of the form to send. Without it, any form will do. */
  goal: z.string().optional(),
  /** Paths that the person looks for, and follows as soon as a page links one. */
  toward: z.array(z.string()).optional(),
  /** Values to enter. The goal's form must have the first of these fields. */
  fields: z.record(z.string(), z.array(z.string())).optional(),
  /** A form with this field, on a page after the goal, is always sent. */
  confirmedBy: z.string().optional(),
  isDutiful: z.boolean().optional(),
  /** `once` stops after the goal. `later` leaves the form unsent in a tab, and `again-later` sends it first. */
  sending: z.enum(["once", "twice", "later", "again-later"]).optional(),
});
export type Intent = z.infer<typeof Intent>;

const Action = z.discriminatedUnion("move", [
  Intent.extend({
    move: z.literal("task"),
    who: Who,
    kind: z.string(),
    title: z.string().optional(),
  }),
  Intent.extend({ move: z.literal("visit"), who: Who.optional(), path: z.string() }),
  Intent.extend({
    move: z.literal("email"),
    to: z.string().optional(),
    subject: z.string().optional(),
    /** The route of the link to open in the newest email that fits. */
    link: z.string(),
  }),
  z.object({
    move: z.literal("nominate"),
    unit: z.string(),
    season: z.string(),
    award: z.string(),
    person: z.string().optional(),
    isDraft: z.boolean().optional(),
    /** The reviewer who enters it from paper. */
    writer: Who.optional(),
  }),
  z.object({ move: z.literal("submit"), nomination: z.string() }),
  z.object({ move: z.literal("remedy"), who: Who, nomination: z.string() }),
  z.object({ move: z.literal("submit-at-closing"), unit: z.string() }),
  z.object({ move: z.literal("send-tab"), tab: z.string() }),
  z.object({ move: z.literal("wait"), hours: z.number().positive().max(2400) }),
  z.object({ move: z.literal("switch-seal-mode") }),
  z.object({ move: z.literal("load-administrator") }),
  z.object({ move: z.literal("file-paper"), decision: z.string() }),
  z.object({ move: z.literal("replace-paper") }),
  z.object({ move: z.literal("correct-answer") }),
  z.object({ move: z.literal("correct-score"), who: Who, unit: z.string() }),
  z.object({ move: z.literal("load-old-register"), alliance: z.string() }),
  z.object({ move: z.literal("freeze-awardee") }),
  z.object({ move: z.literal("roll-call") }),
  z.object({ move: z.literal("finish") }),
]);

/** `disturbance` names the one that the move begins. */
const Move = z.intersection(Action, z.object({ disturbance: z.string().optional() }));
export type Move = z.infer<typeof Move>;

/**
 * A move is recorded by its meaning, and its seed makes every choice within it. A step whose task,
 * email or page is gone does nothing, so any step can be removed from a recording.
 */
export const Step = z.intersection(Move, z.object({ seed: z.string() }));
export type Step = z.infer<typeof Step>;

export const Recording = z.object({
  seed: z.int(),
  indexLagMs: z.int(),
  traits: z.array(Trait).default([]),
  steps: z.array(Step),
});
export type Recording = z.infer<typeof Recording>;
