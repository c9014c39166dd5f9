import type { Deps } from "#functions/ports/deps.ts";
import type { SignedCopyFacts } from "#schemas/documents/signed-copy-facts.ts";
import type { UploadTarget } from "#schemas/files/upload-key.ts";
import type { SubmissionFile } from "#schemas/submissions/province-submission.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import { checkAgainstDrawn } from "../../dispatch/check-uploads.ts";
import { submissionSlots } from "../../dispatch/submission-files.rules.ts";
import type { PdfCheck } from "../inspect-upload.ts";

/** Which of this system's own PDFs a kind of paper can be. */
type OwnPapers = "any" | "minutes" | "none";

/**
 * Chooses the check of an upload's digital signatures. A dossier's papers stay unchecked. A national decision's copy is
 * checked when it is filed, because the paper to compare it with depends on the number that the desk then enters.
 */
export function choosePdfCheck(
  deps: Pick<Deps, "checkSignedCopy" | "files">,
  { nominationId: ownerId, slot }: UploadTarget,
  drawn: SubmissionFile | undefined,
): PdfCheck | undefined {
  if (drawn) return async (pdf) => ({ copyFacts: await checkAgainstDrawn(deps, drawn, pdf) });

  const kind = parseIdKind(ownerId);
  if (kind === "submission") return refuseOnArrival(deps, slot === submissionSlots.answer ? "none" : "minutes");
  if (kind === "meeting" || kind === "session") return refuseOnArrival(deps, "minutes");
  return kind === "earlier-award" ? refuseOnArrival(deps, "any") : undefined;
}

/** Creates the check that refuses a PDF which was changed after its signing, or which we drew as another paper. */
export function refuseOnArrival({ checkSignedCopy }: Pick<Deps, "checkSignedCopy">, allowed: OwnPapers): PdfCheck {
  return async (signed) => {
    const reason = findRefusalReason(await checkSignedCopy({ signed }), allowed);
    return reason === undefined ? {} : { reason };
  };
}

function findRefusalReason({ problem, embedded }: SignedCopyFacts, allowed: OwnPapers): string | undefined {
  if (problem) return problem === "unsupported" ? "unreadable-signature" : "changed-after-signing";
  return embedded === undefined || allowed === "any" || allowed === embedded ? undefined : "other-paper";
}
