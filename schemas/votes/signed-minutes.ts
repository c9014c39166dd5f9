import * as z from "zod";
import { Id, NonNegativeInt } from "../primitives.ts";

/**
 * Counts the pages of a session's signed minutes, and guards their writes. It is stored apart from the session, which
 * no longer changes once it is announced. Version 0 before the first upload.
 */
export const SignedMinutes = z.object({
  sessionId: Id,
  pages: NonNegativeInt,
  /** Absent if a release before data format 22 wrote last. Only the files can tell then. */
  hasGap: z.boolean().optional(),
  version: NonNegativeInt,
});
export type SignedMinutes = z.infer<typeof SignedMinutes>;
