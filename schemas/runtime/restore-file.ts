import * as z from "zod";
import { NumberInYear } from "../documents/produced-document.ts";

/** A sealed PDF in base64, which somebody kept while the archive was lost. */
export const RestoreFileInput = z.object({ restoreFile: z.string() });
export type RestoreFileInput = z.infer<typeof RestoreFileInput>;

const RestoreFileRefusal = z.enum(["not-sealed", "foreign-key", "signed-elsewhere", "no-record", "used-number"]);
export type RestoreFileRefusal = z.infer<typeof RestoreFileRefusal>;

export const RestoreFileOutput = z.discriminatedUnion("outcome", [
  z.object({ outcome: z.literal("archived"), decision: NumberInYear }),
  z.object({ outcome: z.literal("known") }),
  z.object({ outcome: z.literal("refused"), why: RestoreFileRefusal }),
]);
export type RestoreFileOutput = z.infer<typeof RestoreFileOutput>;

/** Asks `SealRecords` for the one part of its work that a restored copy needs before it serves a page. */
export const RestoreAmendmentsInput = z.object({ only: z.literal("amendments") });
export type RestoreAmendmentsInput = z.infer<typeof RestoreAmendmentsInput>;
