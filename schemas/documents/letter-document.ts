import * as z from "zod";
import { StoredLine, LocalDate } from "../primitives.ts";

const longLine = StoredLine.pipe(z.string().min(1).max(9_000));
const shortLine = StoredLine.pipe(z.string().min(1).max(400));

/** A numbered section of an official letter: a heading, paragraphs and an optional table with numbered rows. */
export const LetterSection = z.object({
  heading: longLine.optional(),
  paragraphs: z.array(longLine),
  table: z
    .object({
      columns: z.array(z.object({ title: shortLine, share: z.number().positive() })).min(1),
      rows: z.array(z.array(longLine)).min(1),
    })
    .optional(),
});
export type LetterSection = z.infer<typeof LetterSection>;

/** The complete input for rendering an official letter, such as a submission or a notice. */
export const LetterDocument = z.object({
  parent: z.array(shortLine).max(2).optional(),
  issuer: z.array(shortLine).min(1).max(3),
  /** Left blank for the issuer's clerk to fill in when the letter is sent. */
  number: z.null(),
  /** Absent if the letter will not be numbered by hand. */
  code: shortLine.optional(),
  place: shortLine,
  /** Null leaves a blank to be filled in at signing. */
  date: LocalDate.nullable(),
  /** The document type: `TỜ TRÌNH` or `THÔNG BÁO`. */
  kind: shortLine,
  subject: longLine,
  /** The addressee line: `Kính gửi: Liên minh HTX tỉnh Kon Tum`. */
  address: shortLine.optional(),
  bases: z.array(longLine),
  parts: z.array(LetterSection).min(1),
  /** Empty for a report, whose form lists none. */
  recipients: z.array(longLine),
  /** The block in which the next level confirms the content by hand. It takes the recipients' place. */
  endorsement: z.object({ title: shortLine, hint: shortLine }).optional(),
  /** The person whom a report is about, if she signs it by hand. She signs on the right, and her unit on the left. */
  reporter: z.object({ title: shortLine, hint: shortLine, name: shortLine }).optional(),
  signature: z.object({
    instead: shortLine.optional(),
    title: shortLine,
    /** An instruction printed in the signature space of an unsigned letter. */
    hint: shortLine.optional(),
    /** Empty if the signer writes it by hand. */
    name: StoredLine.pipe(z.string().max(200)),
  }),
});
export type LetterDocument = z.infer<typeof LetterDocument>;
