import * as z from "zod";
import { Instant, Slug } from "../primitives.ts";
import { RoleName } from "../registry/registry.ts";

/**
 * A pointer to a record whose work is late, or is the desk's or the administrators'. It lets a page find that work
 * without a query for each type of record.
 */
export const Escalation = z.object({
  type: z.enum(["dossier", "decision", "replacement", "join", "earlierAward", "objection"]),
  id: Slug,
  /** The kind of the work, since a record can have several. Absent if an earlier release stored it. */
  kind: z.string().optional(),
  /** An earlier award's unit, so that both are read in one batch. */
  unitId: Slug.optional(),
  /** The desk or the administrators, if they are asked. Absent while the work is only late. */
  to: RoleName.optional(),
  /** The work is late but stalls no dossier, so the board lists it apart. */
  isListed: z.boolean(),
  /** Set if nobody may do the work: the organisation of the seat that is responsible. */
  unassignableAt: Slug.optional(),
  seenAt: Instant,
});
export type Escalation = z.infer<typeof Escalation>;

/** How many escalations of one type a page loads. One more of each kind is stored, to show the cut. */
export const maxEscalationsPerType = 8;
