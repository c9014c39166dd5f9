import * as z from "zod";
import { Instant, Slug, NonEmptyString } from "../primitives.ts";

/** How a body met. `written`: it did not meet, and its members were asked in writing. */
export const MeetingForm = z.enum(["in-person", "remote", "mixed", "written"]);
export type MeetingForm = z.infer<typeof MeetingForm>;

/**
 * What the person who opened a session entered about its meeting. The minutes state nothing in place of an absent
 * field.
 */
export const Meeting = z.object({
  form: MeetingForm.optional(),
  place: NonEmptyString.optional(),
  /** The secretary's name. The secretary need not be a member or have an account. */
  secretary: NonEmptyString.optional(),
  /** The members who were at the place of the meeting, by person id. */
  inPerson: z.array(Slug).optional(),
  /** The members who joined by video or telephone, by person id. */
  remote: z.array(Slug).optional(),
});
export type Meeting = z.infer<typeof Meeting>;

/** A later, complete statement of the meeting. The minutes print the last one. */
export const MeetingCorrection = z.object({ meeting: Meeting, by: Slug, at: Instant });
export type MeetingCorrection = z.infer<typeof MeetingCorrection>;
