import * as z from "zod";
import { AwardCodeSchema, NomineeKindSchema } from "../catalogue-codes.ts";
import { DossierFile } from "../files/dossier.ts";
import { FormerName } from "../nominations/former-name.ts";
import { DecisionNumber, Id, Instant, LocalDate, NonEmptyString, NonNegativeInt, Slug } from "../primitives.ts";
import { Person } from "../registry/registry.ts";
import { CertificateWording } from "../submissions/certificate-wording.ts";
import { NumberAndDate } from "../submissions/submission-reference.ts";

const Act = z.object({ by: Person, at: Instant, reason: NonEmptyString.optional() });

/**
 * An award that was granted outside this system, entered from its decision. It is a `draft` until it is sent with a
 * scan, and counts in a nominee's history only while it is `confirmed`.
 */
export const EarlierAward = z.object({
  id: Id,
  organisationId: Slug,
  nomineeKind: NomineeKindSchema,
  nominee: NonEmptyString,
  /** See `Nominee.namesake`. */
  namesake: NonEmptyString.optional(),
  /** A catalogue code, or the name of any other award. */
  award: NonEmptyString,
  /** The year that the award is for, which may precede the decision's. */
  year: z.int(),
  number: NonEmptyString,
  date: LocalDate,
  issuer: NonEmptyString,
  /** The pages of the scan, and the latest uploads that the file check refused. */
  files: z.array(DossierFile),
  state: z.enum(["draft", "waiting", "confirmed", "refused", "withdrawn"]),
  /**
   * Set if it was recorded with a submission's answer. The entries of one answer are confirmed together, so only one
   * asks for a confirmation. When it stops waiting, the next becomes `isFirst`.
   */
  source: z.object({ submissionId: Id, answerId: Id, isFirst: z.boolean() }).optional(),
  /**
   * Set if it was loaded from an office's old register, without a scan. `sheet` and `row` are its place there,
   * `wording` is what the register calls the award, `remark` has its remarks and headings there, and `isFirst` is as in
   * `source`.
   */
  listed: z
    .object({
      listId: Id,
      sheet: z.string(),
      row: NonNegativeInt,
      wording: z.string(),
      remark: z.string().optional(),
      isFirst: z.boolean(),
    })
    .optional(),
  /** Set if it corrects one line of a recorded paper. It gets its `source` when it is confirmed. */
  corrects: z
    .object({
      submissionId: Id,
      /** The index in the submission's `entries`. */
      line: NonNegativeInt,
      /** The code for the answer and the dossier, which for an award on paper differs from `award`. */
      award: AwardCodeSchema,
      ...CertificateWording.shape,
      /** The line as it stood. A refused one had no award and no entry. `paper` is set if it is corrected. */
      before: z.object({
        name: NonEmptyString,
        ...CertificateWording.shape,
        award: AwardCodeSchema.optional(),
        entryId: Id.optional(),
        paper: NumberAndDate.optional(),
      }),
      /** Its confirmation gives its number and date to every granted line that cites `before.paper`. */
      wholePaper: z.literal(true).optional(),
      /** Its confirmation gives the alliance's own decision this number, and the entry's code and date. */
      renumbers: DecisionNumber.optional(),
      /** Who recorded the line, if it still waited and its corrector could not have confirmed it. */
      recorder: Act.optional(),
    })
    .optional(),
  /** Of a correction: the answer about the name that it replaces. Its confirmation adds the line's earlier names. */
  formerNames: z.array(FormerName).optional(),
  /** The confirmed correction that took its place. */
  replacedBy: Id.optional(),
  /** A registry file's row stood for this grant when it was confirmed, so only that row is listed. */
  isInRegistryFile: z.literal(true).optional(),
  /**
   * Its paper belongs to a season that is not annual, so it is not the year's one flag or title. It only repeats that
   * season's kind, and no hash covers it.
   */
  isExtra: z.literal(true).optional(),
  entered: Act,
  sent: Act.optional(),
  answered: Act.optional(),
  withdrawn: Act.optional(),
  version: NonNegativeInt,
});
export type EarlierAward = z.infer<typeof EarlierAward>;
