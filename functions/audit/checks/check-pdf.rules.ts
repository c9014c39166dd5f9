import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision } from "#schemas/decision.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { listDifferences } from "./differences.rules.ts";

/** The hash, signature, certificate and timestamp read from an archived decision PDF. */
export type InspectedPdf = {
  readonly digest: string;
  readonly size: number;
  readonly valid: boolean;
  readonly coversWholeFile: boolean;
  /** SHA-256 of the signer's public key. */
  readonly signedBy: string | undefined;
  readonly hasReceipt: boolean;
  /** The signature's Reason field. */
  readonly reason: string;
  readonly certificate: {
    readonly name: string;
    readonly sample: boolean;
    readonly problems: readonly string[];
  } | null;
  readonly stamp: {
    readonly at: string;
    readonly authority: string;
    readonly problems: readonly string[];
  } | null;
};

/** Compares an archived decision PDF with its record, and its signature with the system's signing key. */
export const checkArchivedPdf = (
  { file, number, approval, signedCopy }: Decision,
  pdf: InspectedPdf,
  signingKey: string,
): VerificationCheck[] => [
  {
    checked: `Archived PDF: ${pdf.size} bytes with SHA-256 ${pdf.digest}, compared with the record.`,
    differences: listDifferences([
      { what: "SHA-256 of the PDF", recorded: file?.sha256, found: pdf.digest },
      { what: "bytes of the PDF", recorded: file?.size, found: pdf.size },
    ]),
  },
  {
    checked:
      "Signature of the PDF: made by the system's signing key over the whole file, for this number and this approval.",
    differences: [
      ...(pdf.valid ? [] : ["the signature does not match the signed bytes"]),
      ...(pdf.coversWholeFile ? [] : ["the signature does not cover the whole file"]),
      ...(pdf.signedBy === signingKey || pdf.hasReceipt ? [] : ["the file was not signed with the system's key"]),
      ...(number !== undefined && pdf.reason.includes(formatDecisionNumber(number))
        ? []
        : ["the signature refers to a different number"]),
      ...(approval && pdf.reason.includes(approval.at) ? [] : ["the signature refers to a different approval"]),
    ],
  },
  {
    checked: `Certificate of the signature: ${signedCopy ? "the system's own, on the record copy" : describeCertificate(pdf)}; ${describeTimestamp(pdf)}.`,
    differences: [...(pdf.certificate?.problems ?? []), ...(pdf.stamp?.problems ?? [])],
  },
];

function describeCertificate({ certificate }: InspectedPdf): string {
  if (!certificate) return "there is none";
  return certificate.sample ? "a sample without legal force" : certificate.name;
}

const describeTimestamp = ({ stamp }: InspectedPdf): string =>
  stamp ? `timestamped at ${stamp.at} by ${stamp.authority}` : "no timestamp";
