import * as z from "zod";
import { AwardCodeSchema } from "../catalogue-codes.ts";
import { SignatureDoubt } from "../documents/signature-check.ts";
import { Digest, Id, LocalDate, NonEmptyString, NonNegativeInt, PositiveInt } from "../primitives.ts";

export const SubmissionKind = z.enum(["proposal", "decision"]);
export type SubmissionKind = z.infer<typeof SubmissionKind>;

/** How other documents cite a province's submission. `number` is as printed: `07/TTr-LMHTX`. */
export const SubmissionCitation = z.object({
  number: NonEmptyString,
  date: LocalDate,
  issuer: NonEmptyString,
});
export type SubmissionCitation = z.infer<typeof SubmissionCitation>;

export const NumberAndDate = SubmissionCitation.pick({ number: true, date: true });
export type NumberAndDate = z.infer<typeof NumberAndDate>;

export const isSamePaper = (a: NumberAndDate, b: NumberAndDate): boolean => a.number === b.number && a.date === b.date;

/** The `paper` field for a correction: one paper's number and date, unless the other has the same. */
export const paperIfDifferent = ({ number, date }: NumberAndDate, other: NumberAndDate | undefined) =>
  other && !isSamePaper({ number, date }, other) ? { paper: { number, date } } : {};

/** What a signer's certificate says about itself. Nothing here is confirmed by a trusted issuer. */
export const CertificateClaims = z.object({
  name: z.string(),
  issuer: z.string(),
  selfSigned: z.boolean(),
  validUntil: LocalDate,
});
export type CertificateClaims = z.infer<typeof CertificateClaims>;

/** A clerk signs with one certificate for the seal, the number, the day and the month. */
export const listDistinctClaims = (all: readonly CertificateClaims[]): CertificateClaims[] => [
  ...new Map(all.map((one) => [JSON.stringify([one.name, one.issuer, one.selfSigned, one.validUntil]), one])).values(),
];

/** A copy of an issued submission's facts on each listed nomination, so that pages need no read. */
export const SubmissionReference = SubmissionCitation.extend({
  id: Id,
  kind: SubmissionKind.optional(),
  addressee: NonEmptyString.optional(),
  /** The digest of the issued record, which ties it to the nomination's audit chain. */
  hash: Digest,
  /** Empty unless its digital signatures are confirmed. */
  certificates: z.array(CertificateClaims),
  /** Set if it bears a digital signature that is not confirmed. */
  doubts: z.array(SignatureDoubt).optional(),
  signedFiles: PositiveInt,
  minutesFiles: NonNegativeInt,
});
export type SubmissionReference = z.infer<typeof SubmissionReference>;

/** What the check of a signed paper found. Without certificates and doubts, the paper is a scan. */
export type SignatureSummary = Pick<SubmissionReference, "certificates" | "doubts">;

/** Whether the upload is the drawn PDF itself, with digital signatures. */
export const isSignedOnDrawnFile = ({ certificates, doubts }: SignatureSummary): boolean =>
  doubts ? !doubts.includes("not-compared") : certificates.length > 0;

/** A grantor's answer to one nomination. Without `award` it is a refusal. */
export const GrantorAnswer = SubmissionCitation.extend({ award: AwardCodeSchema.optional() });
export type GrantorAnswer = z.infer<typeof GrantorAnswer>;
