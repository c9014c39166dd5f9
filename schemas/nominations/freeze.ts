import * as z from "zod";
import { Instant, LocalDate, Slug, NonEmptyString } from "../primitives.ts";

/** The kind of proceeding for which a nomination is frozen. */
export const FreezeKind = z.enum(["complaint", "inspection", "investigation"]);
export type FreezeKind = z.infer<typeof FreezeKind>;

/** The result of the proceeding, which ends the freeze unless it is a `violation`. */
export const FreezeOutcome = z.enum(["nothing-found", "remedied", "dropped", "mistake", "violation"]);
export type FreezeOutcome = z.infer<typeof FreezeOutcome>;

/**
 * A hold on a nomination. Anyone who may read the nomination sees that it is frozen and since when; only the desk sees
 * `kind`, `paper`, `note` and `violationFoundAt`.
 */
export const Freeze = z.object({
  kind: FreezeKind,
  /** The document that justifies the freeze, as entered. */
  paper: NonEmptyString,
  /** The number and date of that document, if `paper` cites them. */
  number: z.string().optional(),
  date: LocalDate.optional(),
  note: NonEmptyString,
  at: Instant,
  by: Slug,
  violationFoundAt: Instant.optional(),
});
export type Freeze = z.infer<typeof Freeze>;
