import { renumberingMessages } from "#functions/nominations/dispatch/renumbering.messages.ts";
import { formatSubmissionNumber } from "#functions/nominations/dispatch/submission-number.rules.ts";
import {
  type PaperNumber,
  toRenumberingKey,
  type WaitingRenumbering,
} from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FormState } from "#functions/platform/forms/form.rules.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Account } from "#schemas/registry/registry.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { issuerCodeIfDifferent } from "#schemas/submissions/issuer-code.rules.ts";
import {
  getStandingNumber,
  type ProvinceSubmission,
  type Renumbering,
} from "#schemas/submissions/province-submission.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { paperNumberField } from "../paper-number.rules.ts";
import { explainOtherCode } from "../submission-forms.rules.ts";
import { getSubmissionMessages } from "../submission.messages.ts";

/** What a correction's new number depends on. It is free if there is neither. */
export type LinkedRenumberings<Waiting = WaitingRenumbering> = {
  /** The corrections of other papers that must be confirmed with it, each giving up the number that the last asks for. */
  readonly others: readonly Waiting[];
  /** The paper that holds a number which is asked for, and that no waiting correction takes off it. */
  readonly blocker?: ProvinceSubmission;
};

/** Whether the asked number is another paper's, whose own correction has yet to be entered. */
export const isNumberKept = ({ others, blocker }: LinkedRenumberings): boolean =>
  blocker !== undefined && others.length === 0;

/** The filed date may be the mistake, so it limits nothing but the year. */
export function renumberingFields(language: Language, paper: ProvinceSubmission, today: LocalDate) {
  const messages = renumberingMessages[language];
  const error = getSubmissionMessages(language, paper.kind).prepare.numberError;
  const standing = { ...paper, ...getStandingNumber(paper) };
  const hint =
    `${explainOtherCode(language, standing)} ${paper.kind === "decision" ? messages.wholeDecision : ""}`.trim();
  const firstYear = Math.min(yearOf(paper.date), yearOf(toLocalDate(paper.createdAt)), paper.year ?? Infinity);
  return {
    // A number without a code keeps the code that stands.
    number: field.refine(
      paperNumberField({ label: messages.number, hint: hint || undefined, error }, standing),
      ({ number, issuerCode = standing.issuerCode }) => ({
        value: { number, ...issuerCodeIfDifferent(issuerCode, paper) },
        understood: formatSubmissionNumber({ ...paper, number, issuerCode }),
      }),
    ),
    date: field.date({ label: messages.date, min: `${firstYear}-01-01`, max: today }),
  };
}

/** Lets the first of two swapped papers ask for the other's number. */
export const swapField = (language: Language) => field.checkbox({ label: renumberingMessages[language].swaps });

/** Whether a posted form was refused for a taken number, or has answered that. Other forms hide `swapField`. */
export const asksSwap = ({ input, errors, language }: FormState): boolean =>
  input.has("swaps") || errors.some(({ message }) => message === renumberingMessages[language].problems.taken);

/** The tick names the corrections that its page showed, so that it confirms no other. */
export function linkedField(language: Language, others: readonly WaitingRenumbering[] = []) {
  const { comparedLinked: label } = renumberingMessages[language];
  const value = others.map(({ paper, renumbering }) => `${paper.id}-${toRenumberingKey(renumbering)}`).join("_");
  return field.when(others.length > 0, field.consent({ label, value }));
}

export const proposalForm = (language: Language, paper: ProvinceSubmission, today: LocalDate) =>
  defineForm(language, {
    ...renumberingFields(language, paper, today),
    swaps: swapField(language),
    reason: field.prose({ label: renumberingMessages[language].reason, maxChars: 500, rows: 3 }),
  });

export const confirmationForm = (
  language: Language,
  renumbering: PaperNumber,
  others?: readonly WaitingRenumbering[],
) =>
  defineForm(language, {
    linked: linkedField(language, others),
    compared: field.consent({ label: renumberingMessages[language].compared, value: toRenumberingKey(renumbering) }),
  });

export const dropForm = (language: Language) =>
  defineForm(language, {
    why: field.prose({ label: renumberingMessages[language].dropReason, maxChars: 500, rows: 3 }),
  });

export const mayConfirmRenumbering = ({ by, at }: Renumbering["proposed"], person: Account): boolean =>
  areIndependent(by, person, at);

/** Returns the paper once a second person has confirmed a correction. */
export function applyRenumbering(
  { renumbering: _waiting, ...paper }: ProvinceSubmission,
  { number, issuerCode, date, reason, proposed }: Renumbering,
  confirmed: NonNullable<ProvinceSubmission["renumbered"]>["confirmed"],
): ProvinceSubmission {
  const revision = (paper.renumbered?.revision ?? 0) + 1;
  const code = issuerCodeIfDifferent(issuerCode, paper);
  return { ...paper, renumbered: { number, ...code, date, reason, proposed, confirmed, revision } };
}
