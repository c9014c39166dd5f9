import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { fileSlug } from "../../platform/pure/file-name.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { pdf, seeOther, type Reply } from "../../platform/reply.ts";
import { checklist } from "../checklist.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { submissionLetter } from "../letter/submission-letter.rules.ts";
import { readPaperFacts } from "./read-papers.ts";

const dependencies = [
  providers.clock,
  providers.drawLetter,
  providers.nominations,
  providers.registry,
];

/**
 * The first release's addresses of the submission letter. The page redirects to the report page,
 * which shows the letter today. The PDF needs only the fields that the first release asked for, and
 * stays available after submission.
 */
export const printSubmissionLetter =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({ viewer, params, frame }: SignedInVisit): Promise<Reply> => {
    const { nomination } = await findEditable(deps)(viewer, params["id"]);
    const { texts } = checklist({ nomination, files: [] });
    const isIncomplete = texts.some(({ state }) => state === "missing");
    if (isIncomplete || !pathOf(frame).endsWith(".pdf")) {
      return seeOther(`/nominations/${nomination.id}/report`);
    }
    const letter = submissionLetter(await readPaperFacts(deps)(nomination));
    const name = fileSlug(`${letter.kind} ${nomination.nominee.name}`);
    return pdf(await deps.drawLetter(letter), `${name}.pdf`);
  };

export const handler = page({
  name: "print-submission-letter",
  for: "signed-in",
  run: inject(dependencies, printSubmissionLetter),
});
