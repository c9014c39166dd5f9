import type { CheckedUpload } from "#functions/nominations/dispatch/submission-files.rules.ts";
import { listDoubts } from "#schemas/documents/signature-check.ts";
import {
  isSigned,
  type SignedCopyFacts,
  type SigningDays,
  wasValidDuring,
} from "#schemas/documents/signed-copy-facts.ts";
import { isWord } from "#schemas/files/dossier.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { listDistinctClaims, type SignatureSummary } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { type IssueProblem, preventsIssue } from "./submission-forms.rules.ts";

type CopyJudgement = {
  /** Why the uploads are not the drawn PDF with digital signatures. A scan has one too. */
  readonly problem?: IssueProblem;
  /** Set if the uploads bear a digital signature and can be filed. */
  readonly signatures?: SignatureSummary;
};

/** Judges the uploads as the signed copy of a paper that is filed at `at`. `problemFile` names one of several. */
export function judgeUploads<File extends CheckedUpload>(
  { createdAt }: Pick<ProvinceSubmission, "createdAt">,
  uploads: readonly File[],
  at: Instant,
): CopyJudgement & { readonly problemFile?: File } {
  const days = { from: toLocalDate(createdAt), until: toLocalDate(at) };
  const [first, second] = uploads;
  if (!first) return { problem: "missing" };
  if (!second) return judgeFile(first, days);

  const judged = uploads.map((file) => ({ file, ...judgeFile(file, days) }));
  const refused = judged.find(({ problem }) => problem !== undefined && preventsIssue(problem, "scan"));
  if (refused?.problem) return { problem: refused.problem, problemFile: refused.file };

  // Together, several files are never the drawn PDF.
  const signed = judged.flatMap(({ signatures }) => signatures ?? []);
  if (signed.length === 0) return { problem: "not-one-pdf" };
  const doubts = listDoubts(["not-compared", ...signed.flatMap((one) => one.doubts ?? [])]);
  return { problem: "not-one-pdf", signatures: { certificates: [], doubts } };
}

function judgeFile(file: CheckedUpload, days: SigningDays): CopyJudgement {
  if (isWord(file)) return { problem: "not-a-scan" };
  if (file.type !== "pdf") return { problem: "not-one-pdf" };
  const facts = file.copyFacts;
  if (!facts) throw new Error("A PDF among a paper's signed copies has not been checked");

  const problem = findProblem(facts, days);
  if (problem) return { problem };

  const hasDrawnPages = facts.pages === "same";
  const doubts = listDoubts([...facts.doubts, hasDrawnPages ? undefined : "not-compared"]);
  if (doubts.length === 0)
    return { signatures: { certificates: listDistinctClaims(facts.signers.map(({ claims }) => claims)) } };
  return { ...(!hasDrawnPages && { problem: "other-document" }), signatures: { certificates: [], doubts } };
}

function findProblem(facts: SignedCopyFacts, days: SigningDays): IssueProblem | undefined {
  const { problem, hasUnverifiedSigner, embedded, signers } = facts;
  if (problem) return problem;
  if (hasUnverifiedSigner) return "unsupported";
  if (embedded !== undefined && embedded !== "drawn-list") return "other-list";
  // The drawn file with a picture of the signature and seal on it counts as a scan.
  if (!isSigned(facts)) return facts.pages === "same" ? "original" : "unsigned";
  if (!signers.every((signer) => wasValidDuring(signer, days))) return "certificate-period";
  return signers.every(({ allowsSigning }) => allowsSigning) ? undefined : "certificate-usage";
}
