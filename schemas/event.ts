import * as z from "zod";
import { Digest, Id, Instant, Slug } from "./primitives.ts";

/** Who did it: a person in a seat, the system itself, or a body whose members stay unnamed. */
export const Actor = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("person"), personId: Slug, role: z.string(), organisationId: Slug }),
  z.object({ kind: z.literal("system") }),
  z.object({ kind: z.literal("body"), name: z.string() }),
]);
export type Actor = z.infer<typeof Actor>;

/** What can happen to a nomination. */
export const EventKind = z.enum([
  "drafted",
  "described",
  /** The unit gave itself points by its cluster's scale. */
  "scored",
  /** Another alliance of the cluster checked them. */
  "scores-checked",
  /** What somebody wrote for a cooperative, as its officer finds it. */
  "facts-confirmed",
  "facts-disputed",
  /** The head of the unit was asked for a word on its papers, and gave it. */
  "report-asked",
  "report-confirmed",
  "file-accepted",
  "file-refused",
  "file-removed",
  "file-moved",
  "submitted",
  "stage-opened",
  "stage-approved",
  "stage-escalated",
  "returned",
  "rejected",
  "not-chosen",
  "voted",
  /** A session voted on it, or was to, and decided nothing: it waits for another one. */
  "undecided",
  "resubmitted",
  "withdrawn",
  "lapsed",
  /** Somebody who appraises asked the unit something, and it answered, while the clock ran. */
  "question-asked",
  "question-answered",
  /** An office outside the alliance was asked what it knows of the nominee, and said so. */
  "office-asked",
  "office-answered",
  /** Somebody objected while it was published, and the desk answered. */
  "objected",
  "objection-answered",
  "reminded",
  "reassigned",
  "frozen",
  "unfrozen",
  "mail-bounced",
  "decision-drafted",
  "signed",
  "decided",
  "amended",
  "revoked",
  "closed",
]);
export type EventKind = z.infer<typeof EventKind>;

/** One thing that happened. `hash` covers the previous hash and everything else here. */
export const NominationEvent = z.object({
  nominationId: Id,
  number: z.int().positive(),
  kind: EventKind,
  at: Instant,
  actor: Actor,
  /** Short facts for the timeline: stage, slot, reason, file name, decision number. */
  facts: z.record(z.string(), z.string()),
  /** Digests of the records that its change has written, by name; absent in older ones. */
  left: z.record(z.string(), Digest).optional(),
  previous: Digest,
  hash: Digest,
});
export type NominationEvent = z.infer<typeof NominationEvent>;

/** An event before it has a place in the chain. */
export type NewEvent = Pick<NominationEvent, "kind" | "at" | "actor" | "facts" | "left">;
