import * as z from "zod";
import { NationalAwardCodeSchema } from "../catalogue-codes.ts";
import { Id, LocalDate, Slug, NonEmptyString } from "../primitives.ts";
import { PlacesByKind, Share, VoteRule } from "./vote-rule.ts";

/** The vote rule settings that a regulation overrides. Omitted ones are unchanged. */
export const RuleChange = z.object({
  /** At least `percent` of the members, or more than half of them. */
  passing: z.union([z.literal("majority"), z.object({ percent: z.int().min(1).max(100) })]).optional(),
  /** A share that no whole percentage expresses, such as two thirds. Set instead of `passing`. */
  passingShare: Share.optional(),
  quorum: Share.optional(),
  basis: VoteRule.shape.basis.optional(),
  absent: VoteRule.shape.absent.optional(),
  /** How a tie for the last place is settled. 2: a second round, then the chair. 1: the chair at once. */
  rounds: z.int().min(1).max(2).optional(),
  ties: VoteRule.shape.ties.optional(),
  placesByKind: PlacesByKind.optional(),
});
export type RuleChange = z.infer<typeof RuleChange>;

/** A manually entered regulation that overrides the catalogue's vote rules from its start date. */
export const VoteRegulation = z.object({
  /** Derived from the number, so that a regulation cannot be entered twice. */
  id: Slug,
  number: NonEmptyString,
  issuer: NonEmptyString,
  /** The day of issue and the subject line, for citations. Absent before data format 7. */
  date: LocalDate.optional(),
  subject: NonEmptyString.optional(),
  from: LocalDate,
  /** Where to find the text, or other remarks. */
  note: NonEmptyString,
  bodies: z.array(z.enum(["cluster", "council"])).min(1),
  /** The clusters that it applies to. If absent, all of them. */
  clusters: z
    .array(z.object({ id: Slug, name: NonEmptyString }))
    .min(1)
    .optional(),
  awards: z.array(NationalAwardCodeSchema).min(1),
  changes: RuleChange,
  /** The proposal through which two people approved it. */
  proposal: Id.optional(),
  withdrawn: z.literal(true).optional(),
});
export type VoteRegulation = z.infer<typeof VoteRegulation>;
