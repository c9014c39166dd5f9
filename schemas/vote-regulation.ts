import * as z from "zod";
import { AwardCodeSchema } from "./nomination.ts";
import { Id, LocalDate, Slug } from "./primitives.ts";
import { PlacesByKind, Share, VoteRule } from "./vote-rule.ts";

/** What a regulation says of votes; what it does not name stays as it was. */
export const RuleChange = z.object({
  /** `{ percent }` or more of the members, or more than half of them. */
  passing: z
    .union([z.literal("majority"), z.object({ percent: z.int().min(1).max(100) })])
    .optional(),
  /** A share that no whole percentage expresses, such as two thirds. Set instead of `passing`. */
  passingShare: Share.optional(),
  quorum: Share.optional(),
  basis: VoteRule.shape.basis.optional(),
  absent: VoteRule.shape.absent.optional(),
  /** Equals at the last place: 2, they are voted on again, and then the chair decides; 1, the chair at once. */
  rounds: z.int().min(1).max(2).optional(),
  ties: VoteRule.shape.ties.optional(),
  placesByKind: PlacesByKind.optional(),
});
export type RuleChange = z.infer<typeof RuleChange>;

/** A regulation that was entered by hand. It changes the rules of votes of the catalogue from its day on. */
export const VoteRegulation = z.object({
  /** Made of the number, so that each exists once. */
  id: Slug,
  number: z.string().min(1),
  issuer: z.string().min(1),
  from: LocalDate,
  /** Where it can be read, or what there is to know of it. */
  note: z.string().min(1),
  bodies: z.array(z.enum(["cluster", "council"])).min(1),
  /** The clusters that it applies to; all of them when absent. */
  clusters: z
    .array(z.object({ id: Slug, name: z.string().min(1) }))
    .min(1)
    .optional(),
  awards: z.array(AwardCodeSchema).min(1),
  changes: RuleChange,
  /** By which two people agreed to it. */
  proposal: Id.optional(),
  withdrawn: z.literal(true).optional(),
});
export type VoteRegulation = z.infer<typeof VoteRegulation>;
