import { isDeepStrictEqual } from "node:util";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { SignedCopyRequest } from "#functions/ports/nominations/submissions.ts";
import { listDoubts, maxSignatures, type SignatureProblem } from "#schemas/documents/signature-check.ts";
import type { SignedCopyFacts } from "#schemas/documents/signed-copy-facts.ts";
import { describeDocumentData, extractList } from "#schemas/rules/decisions/produced-document.rules.ts";
import { createInspectionBudget, defaultInspectionLimits } from "../inspection/inspection-budget.ts";
import { findByteRanges, listSignedParts, type SignedRange } from "./check-signature.ts";
import { describeCertificate } from "./describe-certificate.ts";
import { listAttachments, parseAttachment } from "./read-decision-data.ts";
import { type CheckBudget, startCheckBudget } from "./revisions/check-budget.ts";
import { isScan, removeLetterheadAdditions, showsSamePages } from "./revisions/compare-pages.ts";
import { hasHiddenSignature, isChangedAfterSigning } from "./revisions/compare-revisions.ts";
import { readShownDocument } from "./revisions/pdf-pages.ts";
import { type OpenedPdf, openPdf, readRevision } from "./revisions/pdf-revision.ts";
import { type ForeignCmsResult, verifyForeignCms } from "./verify-foreign-cms.ts";

/** Collects what a PDF's signatures, pages and embedded data show, within one budget. Never throws for bad content. */
export function checkSignedCopy({
  signed,
  drawn,
  isBlank = false,
  isFiled = false,
}: SignedCopyRequest): SignedCopyFacts {
  const budget = startCheckBudget();
  const ranges = findByteRanges(signed);
  const signatures = attempt("Verify signatures", () => verifySignatures(signed, ranges, budget)) ?? unverified;
  if (signatures.problem) return signatures;

  const file = attempt("Open signed PDF", () => openPdf(signed, budget));
  // This comes first, or a paper that was changed after signing would pass for another document.
  const problem = isFiled ? undefined : findLaterChange(file, ranges, isBlank);
  if (problem) return { ...signatures, problem };

  const original = drawn && attempt("Open drawn PDF", () => openPdf(drawn, budget));
  const embedded = file && !isFiled ? classifyEmbeddedData(file, original) : undefined;
  const pages = file && original && attempt("Compare signed pages", () => comparePages(file, original, isBlank));
  return { ...signatures, ...(embedded && { embedded }), ...(drawn && { pages: pages ?? "other" }) };
}

/** Returns undefined if the file is malformed or exceeds the budget, and logs why. */
function attempt<Result>(step: string, run: () => Result): Result | undefined {
  try {
    return run();
  } catch (error) {
    reportHandledError(error, step);
    return undefined;
  }
}

const unverified: SignedCopyFacts = { problem: "unsupported", signers: [], doubts: [], hasUnverifiedSigner: false };

/** Verifies each signature against the bytes that it covers, and does not look at the pages. */
function verifySignatures(pdf: Uint8Array, ranges: readonly SignedRange[], budget: CheckBudget): SignedCopyFacts {
  if (ranges.length > maxSignatures) return unverified;
  if (ranges.length === 0 && Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length).includes("/ByteRange"))
    return { ...unverified, problem: "broken" };

  // Only the facts of a signature are kept, because its parsed form can take 100 MB.
  const signatures = ranges.map((range) => {
    budget.passing.checkCpu();
    const result = verifyRange(pdf, range);
    const { outcome, doubt } = result;
    const signer = result.outcome === "signed" && describeCertificate(result.certificate);
    return { outcome, doubt, signers: signer ? [{ ...signer, isConfirmed: doubt === undefined }] : [] };
  });

  const isAny = (wanted: ForeignCmsResult["outcome"]) => signatures.some(({ outcome }) => outcome === wanted);
  const problem = (["broken", "unsupported"] as const).find(isAny);
  const isSavedAgain = ranges.length > 0 && ranges.at(-1)?.signedLength !== pdf.length;
  const signers = new Map(signatures.flatMap((one) => one.signers).map((one) => [JSON.stringify(one), one]));
  return {
    ...(problem && { problem }),
    signers: [...signers.values()],
    hasUnverifiedSigner: isAny("digest-only"),
    doubts: listDoubts([...signatures.map(({ doubt }) => doubt), isSavedAgain ? "saved-again" : undefined]),
  };
}

function verifyRange(pdf: Uint8Array, range: SignedRange): ForeignCmsResult {
  const gap = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length).toString("latin1", range.start, range.end);
  // Anything else in the gap would be unsigned content.
  if (!/^<[0-9a-fA-F]+>$/.test(gap)) return { outcome: "broken" };
  return verifyForeignCms(Buffer.from(gap.slice(1, -1), "hex"), listSignedParts(pdf, range));
}

function findLaterChange(
  file: OpenedPdf | undefined,
  ranges: readonly SignedRange[],
  isBlank: boolean,
): SignatureProblem | undefined {
  const signedLengths = ranges.map(({ signedLength }) => signedLength);
  const change =
    file &&
    attempt("Compare signed revisions", () => {
      if (hasHiddenSignature(file, signedLengths)) return "hidden-signature";
      return isChangedAfterSigning(file, signedLengths, isBlank) ? "edited" : "none";
    });
  if (change) return change === "none" ? undefined : change;

  // A scan that cannot be read is still a scan.
  return ranges.length === 0 ? undefined : "unsupported";
}

/** Every PDF of this system embeds the data that it was drawn from. */
function classifyEmbeddedData(file: OpenedPdf, original: OpenedPdf | undefined): SignedCopyFacts["embedded"] {
  const data = readOwnData(file);
  if (data === undefined) return undefined;
  if (describeDocumentData(data)?.kind === "minutes") return "minutes";

  const list = extractList(data);
  const isDrawnList = list !== undefined && original && isDeepStrictEqual(list, extractList(readOwnData(original)));
  return isDrawnList === true ? "drawn-list" : "other";
}

/** Ours has one. A signing program may add its own. */
const maxAttachments = 4;
/** A list of 400 takes a tenth of this. Parsed JSON takes up to 30 times its length in memory. */
const maxDataBytes = 4 * 2 ** 20;

function readOwnData({ objects }: OpenedPdf): unknown {
  const budget = createInspectionBudget({ ...defaultInspectionLimits, inflatedBytes: maxDataBytes });
  return listAttachments(objects)
    .values()
    .filter(({ data }) => data.length <= maxDataBytes)
    .take(maxAttachments)
    .map((stream) => attempt("Read embedded data", () => parseAttachment(stream, budget)))
    .find((data) => describeDocumentData(data) !== undefined);
}

function comparePages(file: OpenedPdf, original: OpenedPdf, isBlank: boolean): SignedCopyFacts["pages"] {
  const readCopy = () => readShownDocument(readRevision(file));
  const [copy, drawn] = [readCopy(), readShownDocument(readRevision(original))];

  if (showsSamePages(copy, drawn)) return "same";
  if (isBlank && showsSamePages(removeLetterheadAdditions(readCopy(), drawn), drawn)) return "filled-in";
  return isScan(copy) ? "scan" : "other";
}
