import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { ProvinceSubmission, Renumbering } from "#schemas/submissions/province-submission.ts";
import { formatSubmissionName } from "../dossier/submission-facts.messages.ts";
import { formatSubmissionNumber } from "./submission-number.rules.ts";

export type PaperNumber = Pick<Renumbering, "date" | "issuerCode" | "number">;

export type WaitingRenumbering = { readonly paper: ProvinceSubmission; readonly renumbering: Renumbering };

export const renumberingPath = (submissionId: string): string => `${routes.submission(submissionId)}?renumber`;

/** Names a paper under one of its numbers. */
export const formatNameAs = (
  paper: ProvinceSubmission,
  { number, date, issuerCode = paper.issuerCode }: Pick<ProvinceSubmission, "date" | "issuerCode" | "number">,
  language: Language,
): string =>
  formatSubmissionName({ ...paper, number: formatSubmissionNumber({ ...paper, number, issuerCode }), date }, language);

/** An answer names the correction that its page showed, so that it reaches no later one. */
export const toRenumberingKey = ({ number, date, issuerCode }: PaperNumber): string =>
  [number, date, issuerCode].filter((part) => part !== undefined).join("-");
