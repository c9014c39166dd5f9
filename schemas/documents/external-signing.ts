import * as z from "zod";
import { DossierFile } from "../files/dossier.ts";
import { DecisionNumber, Instant, LocalDate, PositiveInt, Slug, Digest } from "../primitives.ts";
import { Account } from "../registry/registry.ts";
import { CertificateClaims } from "../submissions/submission-reference.ts";
import { NumberInYear } from "./produced-document.ts";

/** A decision's number and date in the office's register. */
export const RegisterEntry = z.object({ number: DecisionNumber, date: LocalDate });
export type RegisterEntry = z.infer<typeof RegisterEntry>;

/** Something that a reader of a signed copy should know. None prevents its filing. */
export const CopyFinding = z.object({
  kind: z.enum([
    "scan",
    "other-file",
    "filled-in",
    "data-added",
    "changed-before-signing",
    // Only in copies that were filed before data format 19. Such a file is now refused.
    "changed-after-signing",
    "unsupported-signature",
    "certificate-self-signed",
    "certificate-usage",
    "certificate-period",
    "filed-before",
    "other-terms",
    "former-signer",
  ]),
  /** With `filed-before`, the decision for which the same file was filed. */
  decision: NumberInYear.optional(),
});
export type CopyFinding = z.infer<typeof CopyFinding>;

/** `digital`: the file bears a digital signature. `scan`: it bears none. */
const CopyKind = z.enum(["digital", "scan"]);

export const CheckedCopy = z.object({ kind: CopyKind, findings: z.array(CopyFinding) });
export type CheckedCopy = z.infer<typeof CheckedCopy>;

/** The file that two people filed as a decision's signed form. */
export const SignedCopy = z.object({
  sha256: Digest,
  size: PositiveInt,
  kind: CopyKind,
  /** Absent if it was confirmed under data format 7, which recorded none. */
  findings: z.array(CopyFinding).optional(),
  confirmer: z.object({ personId: Slug, name: z.string(), at: Instant }),
});
export type SignedCopy = z.infer<typeof SignedCopy>;

/** The desk's request to confirm the current upload. */
export const Filing = z.object({
  at: Instant,
  by: Account,
  /** With `chairman`, the council's chair is asked too. */
  askedRole: z.enum(["desk", "administrator", "chairman"]),
  /** The first problem of the file. Data format 7 stored it instead of `checked`. */
  outcome: z.string().optional(),
  /** Only findings about the file. Those about the law, the seat and other decisions are recomputed until confirmation. */
  checked: CheckedCopy.optional(),
  /** The file's signatures have no problem. Absent before data format 20, so such a file is checked at its confirmation. */
  isIntact: z.literal(true).optional(),
  signers: z.array(CertificateClaims),
});
export type Filing = z.infer<typeof Filing>;

const DrawnFile = z.object({ key: z.string(), versionId: z.string(), sha256: Digest });

/** The progress of a decision that the office signs with a token or on paper. */
export const ExternalSigning = z.object({
  /** The earliest date, if a restore may have lost an earlier approval. */
  notBefore: LocalDate.optional(),
  entry: RegisterEntry.optional(),
  /** The unsealed PDF. */
  drawn: DrawnFile.optional(),
  /** The last unsealed PDF without a number and date. It may be signed although a numbered one was made later. */
  blank: DrawnFile.optional(),
  /** Every upload. At most one that was accepted is not removed. */
  files: z.array(DossierFile),
  filing: Filing.optional(),
  returned: z.object({ at: Instant, name: z.string(), reason: z.string() }).optional(),
});
export type ExternalSigning = z.infer<typeof ExternalSigning>;
