import { BitString, fromBER } from "asn1js";
import type { Certificate, RelativeDistinguishedNames } from "pkijs";
import type { SignedCopyInspector } from "#functions/ports/decisions.ts";
import type { SignedCopyChecker } from "#functions/ports/nominations/submissions.ts";
import type { CertificateClaims } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { oid } from "./certificates.ts";
import { findByteRanges, type SignedRange } from "./check-signature.ts";
import { isScan, showsSamePages } from "./compare-pages.ts";
import { type ForeignCmsResult, verifyForeignCms } from "./verify-foreign-cms.ts";

/** A document carries the signatures of its signer and its organisation, and a few initials. */
const maxSignatures = 8;

/**
 * Checks a drawn document that was signed with other software: every signature is intact, the last covers the whole
 * file, the certificates are valid for signing, and the pages are the drawn ones. The time that a signer claims is not
 * used, because the signer chooses it. PAdES-LT without a document time stamp fails, because its validation data
 * follows the last signature.
 */
export const checkSignedCopy: SignedCopyChecker = async ({ signed, drawn, at }) => {
  const ranges = findByteRanges(signed);
  if (ranges.length === 0) {
    if (Buffer.from(signed).includes("/ByteRange")) return { outcome: "broken" };
    return { outcome: (await showsSamePages(signed, drawn)) ? "original" : "unsigned" };
  }
  if (ranges.length > maxSignatures) return { outcome: "unsupported" };

  const results = ranges.map((range) => verifyRange(signed, range));
  for (const outcome of ["broken", "unsupported"] as const)
    if (results.some((result) => result.outcome === outcome)) return { outcome };
  const certificates = listCertificates(results);
  if (certificates.length === 0) return { outcome: "unsigned" };
  if (ranges.at(-1)?.signedLength !== signed.length) return { outcome: "appended" };

  const now = new Date(at);
  if (certificates.some(({ notBefore, notAfter }) => now < notBefore.value || now > notAfter.value))
    return { outcome: "certificate-period" };
  if (!certificates.every(allowsSigning)) return { outcome: "certificate-usage" };

  // A signature over an earlier revision must cover these pages too, not only the final file.
  for (const { signedLength } of ranges)
    if (!(await showsSamePages(signed.subarray(0, signedLength), drawn))) return { outcome: "other-document" };
  return { outcome: "verified", certificates: certificates.map(readClaims) };
};

/** Reports everything about a signed copy, where `checkSignedCopy` stops at the first problem. */
export const inspectSignedCopy: SignedCopyInspector = async ({ signed, drawn, isBlank }) => {
  const ranges = findByteRanges(signed);
  const checkedRanges = ranges.slice(0, maxSignatures);
  const results = checkedRanges.map((range) => verifyRange(signed, range));
  const hasOutcome = (wanted: ForeignCmsResult["outcome"]) => results.some(({ outcome }) => outcome === wanted);

  const [first = signed, ...later] = listRevisions(signed, checkedRanges);
  const atFirst = await comparePages(first, drawn, isBlank);
  const hasOtherPages = atFirst === "changed";
  const afterwards: PageComparison[] = [];
  for (const revision of later) afterwards.push(await comparePages(revision, hasOtherPages ? first : drawn, isBlank));

  return {
    isBroken: hasOutcome("broken") || (ranges.length === 0 && Buffer.from(signed).includes("/ByteRange")),
    hasUnsupported: hasOutcome("unsupported") || ranges.length > maxSignatures,
    hasAppendedData: ranges.length > 0 && ranges.at(-1)?.signedLength !== signed.length,
    isScan: hasOtherPages && (await isScan(first)),
    hasOtherPages,
    isChangedAfterSigning: afterwards.includes("changed"),
    isFilledIn: [atFirst, ...afterwards].includes("filled-in"),
    certificates: listCertificates(results).map((certificate) => ({
      claims: readClaims(certificate),
      validFrom: toDay(certificate.notBefore.value),
      allowsSigning: allowsSigning(certificate),
    })),
  };
};

/** Returns the file as it was at each signature, and as it is now. */
function listRevisions(pdf: Uint8Array, ranges: readonly SignedRange[]): Uint8Array[] {
  const lengths = new Set([...ranges.map(({ signedLength }) => signedLength), pdf.length]);
  return [...lengths].map((length) => pdf.subarray(0, length));
}

/** `filled-in` means that only the letterhead differs, which the office completes on a blank document. */
type PageComparison = "changed" | "filled-in" | "same";

async function comparePages(revision: Uint8Array, earlier: Uint8Array, isBlank: boolean): Promise<PageComparison> {
  if (await showsSamePages(revision, earlier)) return "same";
  return isBlank && (await showsSamePages(revision, earlier, { ignoresLetterhead: true })) ? "filled-in" : "changed";
}

const listCertificates = (results: readonly ForeignCmsResult[]): Certificate[] =>
  results.flatMap((result) => (result.outcome === "signed" ? [result.certificate] : []));

function verifyRange(pdf: Uint8Array, { start, end, signedLength }: SignedRange): ForeignCmsResult {
  const gap = Buffer.from(pdf.subarray(start, end)).toString("latin1");
  // Anything else in the gap would be unsigned content.
  if (!/^<[0-9a-fA-F]+>$/.test(gap)) return { outcome: "broken" };
  const content = Buffer.concat([pdf.subarray(0, start), pdf.subarray(end, signedLength)]);
  return verifyForeignCms(Buffer.from(gap.slice(1, -1), "hex"), content);
}

/** The first two bits of the key usage: digitalSignature and nonRepudiation. */
const signingBits = 0xc0;

function allowsSigning({ extensions = [] }: Certificate): boolean {
  const usage = extensions.find(({ extnID }) => extnID === oid.keyUsage);
  if (!usage) return true;
  const { result } = fromBER(usage.extnValue.getValue());
  return result instanceof BitString && ((result.valueBlock.valueHexView[0] ?? 0) & signingBits) !== 0;
}

const readClaims = ({ subject, issuer, notAfter }: Certificate): CertificateClaims => ({
  name: readName(subject),
  issuer: readName(issuer),
  selfSigned: subject.isEqual(issuer),
  validUntil: toDay(notAfter.value),
});

/** A certificate that never expires ends on the last second of 9999, which is 10000 in Vietnam. */
const lastDayMs = Date.UTC(9999, 11, 31);
const toDay = (time: Date) => toLocalDate(new Date(Math.min(time.getTime(), lastDayMs)).toISOString());

/** The claims are copied to every listed nomination. */
const maxNameChars = 200;

function readName({ typesAndValues }: RelativeDistinguishedNames): string {
  const attribute =
    typesAndValues.find(({ type }) => type === oid.commonName) ??
    typesAndValues.find(({ type }) => type === oid.organisation);
  return (attribute?.value.valueBlock.value ?? "").slice(0, maxNameChars);
}
