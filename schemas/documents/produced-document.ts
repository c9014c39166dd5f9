import * as z from "zod";
import { DecisionNumber } from "../primitives.ts";

/** A decision's number in the series of its year. */
export const NumberInYear = z.object({ number: DecisionNumber, year: z.int() });
export type NumberInYear = z.infer<typeof NumberInYear>;

/** What the public may learn about a file that the system produced. It holds nothing private. */
export const ProducedDocument = z.discriminatedUnion("kind", [
  NumberInYear.extend({ kind: z.literal("decision") }),
  NumberInYear.extend({
    kind: z.literal("certificates"),
    /** The printed award, names, posts and units, which the decision's public page also shows. */
    award: z.string(),
    holders: z.array(z.object({ name: z.string(), about: z.string().optional(), rollNumber: z.string() })).min(1),
  }),
  z.object({
    kind: z.enum(["draft", "minutes", "report", "submission", "notice", "letter", "word", "sheet"]),
  }),
]);
export type ProducedDocument = z.infer<typeof ProducedDocument>;
