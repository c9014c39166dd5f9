import * as z from "zod";
import { LocalDate } from "./primitives.ts";

/** A share as two integers, so that nothing is ever rounded. */
export const Share = z.object({
  parts: z.int().positive(),
  of: z.int().positive(),
});
export type Share = z.infer<typeof Share>;

/** How many of a cluster's places go to provincial alliances, and how many to all other collectives. */
export const PlacesByKind = z.object({
  alliance: z.int().nonnegative(),
  cooperative: z.int().nonnegative(),
});
export type PlacesByKind = z.infer<typeof PlacesByKind>;

/** How a vote on one award is counted, and where that is written. A session stores the rules it opens with. */
export const VoteRule = z.object({
  /** Agreeing votes needed: at least a percentage or a share of the basis, or strictly more than half. */
  passing: z.union([z.literal("majority"), z.object({ percent: z.int().positive() }), Share]),
  /** Members a session needs: `present * of >= members * parts`. */
  quorum: Share,
  /** Return answers that send a nominee back: `returns * of >= basis * parts`. */
  returning: Share,
  /** Whether a recused member leaves the basis for that nominee. */
  basis: z.enum(["without-recused", "all-members"]),
  /** Whether a member who casts no ballot stays in the basis, and so counts against the nominee. */
  absent: z.enum(["counted", "left-out"]),
  /** With fewer ballots on a nominee nothing is decided, because the outcome would reveal them. */
  minBallots: z.int().nonnegative(),
  /** Ballots held before the chair settles a tie for the last place. */
  rounds: z.int().positive(),
  /** Whether the appraised score separates nominees with equal votes. */
  ties: z.enum(["by-score", "votes-only"]),
  placesByKind: PlacesByKind.optional(),
  /** In a tie for the last place, collectives with at least this percentage of women go first. */
  womenFirst: z.object({ percent: z.int().positive(), citation: z.string() }).optional(),
  from: LocalDate,
  until: LocalDate.optional(),
  source: z.string(),
  /** The decree in force, also where the rule itself is a default. */
  decree: z.string(),
  /** The source of the share as a document cites it; absent where the share is a default. */
  citation: z.string().optional(),
  /** Why the share is not confirmed. Documents never print an unconfirmed rule. */
  unconfirmed: z.string().optional(),
});
export type VoteRule = z.infer<typeof VoteRule>;
