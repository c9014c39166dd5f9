import * as z from "zod";
import { Instant, Slug, PositiveInt } from "../primitives.ts";

/** The form input of a request to add a cooperative to the registry. Omitted fields are empty strings. */
export const JoinRequest = z.object({
  unit: z.string(),
  registrationNumber: z.string(),
  province: z.string(),
  place: z.string(),
  name: z.string(),
  position: z.string(),
  phone: z.string(),
  /** The unit of the applicant's earlier request that this one corrects, or `none`. Absent if she was not asked. */
  corrects: z.string().optional(),
});
export type JoinRequest = z.infer<typeof JoinRequest>;

/**
 * A cooperative's stored request to join the registry, with its answer. The cooperative is not listed or counted until
 * it is confirmed.
 */
export const JoinRecord = z.object({
  /** The requester, who becomes the cooperative's officer. */
  personId: Slug,
  position: z.string(),
  phone: z.string().optional(),
  /** The cooperative's name as requested. */
  unit: z.string(),
  /** The registered unit that seemed to be a duplicate at request time, stored so that it can be read in parallel. */
  twin: Slug.optional(),
  at: Instant,
  /** The deadline for an answer. */
  due: Instant,
  answer: z
    .object({
      given: z.enum(["confirmed", "refused"]),
      by: z.object({ personId: Slug, name: z.string() }),
      at: Instant,
      reason: z.string().optional(),
      /** The cooperative was already registered under this id, and the requester becomes an officer there. */
      knownAs: Slug.optional(),
      /** The answer has been applied to the nominations drafted in the meantime. */
      settled: z.boolean(),
    })
    .optional(),
  /** The optimistic lock for the request and its answer. */
  version: PositiveInt,
});
export type JoinRecord = z.infer<typeof JoinRecord>;
