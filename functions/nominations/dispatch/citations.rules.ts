import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { padDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { getStandingNumber, type ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import {
  type AnsweredLine,
  followPaperCorrections,
  type SubmissionAnswer,
} from "#schemas/submissions/submission-answer.ts";
import type {
  NumberAndDate,
  SubmissionCitation,
  SubmissionReference,
} from "#schemas/submissions/submission-reference.ts";
import { formatSubmissionNumber } from "./submission-number.rules.ts";

/** Returns the facts by which other documents cite a submission that has its number, after any correction. */
export const citeSubmission = (submission: ProvinceSubmission): SubmissionCitation =>
  citeAsFiled({ ...submission, ...getStandingNumber(submission) });

export const citeAsFiled = (submission: ProvinceSubmission): SubmissionCitation => ({
  number: formatSubmissionNumber(submission),
  date: submission.date,
  issuer: submission.issuer,
});

/** Returns the paper that grants a line. A decision has one number, even if its correction has left the line out. */
export function citeLine(submission: ProvinceSubmission, recorded: NumberAndDate): NumberAndDate {
  const { number, date } =
    submission.kind === "decision" && submission.renumbered ? citeSubmission(submission) : recorded;
  return { number, date };
}

/** Returns the paper of a refused or voided line. Such a line gets no correction of its own, and follows its paper's. */
export const citeUngrantedLine = (
  submission: ProvinceSubmission,
  line: AnsweredLine,
  answers: readonly SubmissionAnswer[],
): NumberAndDate => citeLine(submission, followPaperCorrections(line.answer, answers));

/** Returns a nomination's reference to its submission, with the number and date as they stand. */
export function citeProvinceSubmission({
  provinceSubmission,
  renumbered,
}: Pick<ListedNomination, "provinceSubmission" | "renumbered">): SubmissionReference | undefined {
  if (!provinceSubmission || !renumbered) return provinceSubmission;
  return { ...provinceSubmission, number: renumbered.number, date: renumbered.date };
}

const sortKey = ({ date, issuer, number }: SubmissionCitation): string =>
  `${date} ${issuer} ${padDecisionNumber(number, 20)}`;

/** Lists the distinct submissions of some nominations, oldest first. */
export function listSubmissionCitations(
  nominations: readonly Pick<ListedNomination, "provinceSubmission" | "renumbered">[],
): SubmissionCitation[] {
  const references = nominations.flatMap((nomination) => citeProvinceSubmission(nomination) ?? []);
  return [...new Map(references.map((reference) => [reference.id, reference])).values()]
    .toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    .map(({ number, date, issuer }) => ({ number, date, issuer }));
}
