import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { toFileSlug } from "#functions/platform/pure/files/file-name.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { pdfReply, seeOther, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { buildChecklist } from "../../dossier/checklist.rules.ts";
import { loadNominationForAuthor } from "../../dossier/find-nomination.ts";
import { buildSubmissionLetter } from "../../letters/submission-letter.rules.ts";
import { loadDocumentInput } from "./load-document-input.ts";

const dependencies = [providers.clock, providers.drawLetter, providers.nominations, providers.registry];

/**
 * Serves the first release's URLs for the submission letter. The page redirects to the report page, which now shows the
 * letter. The PDF needs only the fields that the first release asked for, and stays available after submission.
 */
export async function printSubmissionLetter(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params, pageContext }: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { nomination } = await loadNominationForAuthor(deps, viewer, params.id);
  const { texts } = buildChecklist({ nomination, files: [] });
  const isIncomplete = texts.some(({ state }) => state === "missing");
  if (isIncomplete || !pagePathname(pageContext).endsWith(".pdf")) {
    return seeOther(routes.nominationReport(nomination.id));
  }
  const letter = buildSubmissionLetter(await loadDocumentInput(deps, nomination));
  const name = toFileSlug(`${letter.kind} ${nomination.nominee.name}`);
  return pdfReply(await deps.drawLetter(letter), `${name}.pdf`);
}

export const handler = page({
  name: "print-submission-letter",
  for: audiences.dossierReaders,
  run: inject(dependencies, printSubmissionLetter),
});
