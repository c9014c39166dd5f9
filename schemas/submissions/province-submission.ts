import * as z from "zod";
import { FileType } from "../files/dossier.ts";
import { Actor } from "../nominations/event.ts";
import {
  Digest,
  Id,
  Instant,
  LocalDate,
  NonEmptyString,
  NonNegativeInt,
  PositiveInt,
  Slug,
} from "../primitives.ts";
import { CertificateClaims } from "./submission-reference.ts";

/** Keeps the record below DynamoDB's item size. Further dossiers go into a supplement. */
export const maxSubmissionEntries = 400;

/** A stored file of a submission, pinned by S3 key, version and digest. */
export const SubmissionFile = z.object({
  name: NonEmptyString,
  type: FileType,
  mediaType: z.string(),
  key: z.string(),
  versionId: z.string(),
  sha256: Digest,
});
export type SubmissionFile = z.infer<typeof SubmissionFile>;

/**
 * A provincial alliance's submission (`tờ trình`) of the dossiers that it appraised in one season.
 * It is `issuing` while it is being recorded on its nominations, and `replaced` if it was drawn
 * again before it was issued.
 */
export const ProvinceSubmission = z.object({
  id: Id,
  allianceId: Slug,
  seasonId: Slug,
  issuer: NonEmptyString,
  /** From the alliance's own register of outgoing documents. */
  number: PositiveInt,
  date: LocalDate,
  signer: z.object({ name: NonEmptyString, signsAs: z.enum(["own", "deputy", "acting"]) }),
  /** The listed dossiers, each in the version that was current when the list was drawn. */
  entries: z
    .array(z.object({ nominationId: Id, name: NonEmptyString, dossierVersion: PositiveInt }))
    .min(1),
  /** The digest of the document's content, which recognises a repeated request to draw it. */
  contentHash: Digest,
  /** The unsigned PDF. */
  drawn: SubmissionFile,
  state: z.enum(["drawn", "issuing", "issued", "replaced"]),
  issue: z
    .object({
      at: Instant,
      by: Actor,
      /** How the reviewer who sent it was identified. Neither is a signature. */
      through: z.enum(["mailed-link", "session"]),
      signed: z.array(SubmissionFile).min(1),
      /** Empty for a scan. */
      certificates: z.array(CertificateClaims),
      minutes: z.array(SubmissionFile),
    })
    .optional(),
  createdAt: Instant,
  version: NonNegativeInt,
});
export type ProvinceSubmission = z.infer<typeof ProvinceSubmission>;
