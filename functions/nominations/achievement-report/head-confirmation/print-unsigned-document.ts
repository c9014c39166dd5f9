import { toFileSlug } from "#functions/platform/pure/files/file-name.ts";
import { pdfReply, seeOther, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { GeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findMissingReportFields, buildSubmissionDocuments } from "../../letters/report-documents.rules.ts";
import { loadDocumentInput } from "./load-document-input.ts";

/** Returns the report or the letter as a PDF to sign by hand, with blanks for the number and date. */
export async function printUnsignedDocument(
  deps: Pick<Deps, "clock" | "drawLetter" | "nominations" | "registry" | "submissions">,
  nomination: Nomination,
  slot: GeneratedSlot,
): Promise<Reply> {
  const [facts, files] = await Promise.all([
    loadDocumentInput(deps, nomination),
    slot === "submission-letter" ? deps.nominations.listFiles(nomination.id) : [],
  ]);
  if (findMissingReportFields(facts, files).length > 0) return seeOther(routes.nominationReport(nomination.id));
  const letter = buildSubmissionDocuments({ ...facts, isSignedByHand: true })[slot];
  const name = toFileSlug(`${letter.kind} ${nomination.nominee.name}`);
  return pdfReply(await deps.drawLetter(letter), `${name}.pdf`);
}
