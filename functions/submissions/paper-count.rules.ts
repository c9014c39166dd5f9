import { voidedGrantMessages } from "#functions/platform/messages/voided-grant.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { getSubmissionMessages } from "./submission.messages.ts";

/** Counts what a paper holds, for a list of papers: a submission's dossiers, or the awards of a decision that stand. */
export function formatPaperCount({ kind, entries, voidedEntries = 0 }: ProvinceSubmission, language: Language): string {
  const { dossiers } = getSubmissionMessages(language, kind);
  if (kind !== "decision" || voidedEntries === 0) return dossiers(entries.length);
  return `${dossiers(entries.length - voidedEntries)} (${voidedGrantMessages[language].counted(voidedEntries)})`;
}
