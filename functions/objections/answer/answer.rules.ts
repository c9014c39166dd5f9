import { objectionMessages } from "#functions/nominations/dossier/objections.messages.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import { type Objection, ObjectionFinding } from "#schemas/nominations/objection.ts";
import type { Language } from "#schemas/primitives.ts";
import { objectionAnswerMessages } from "./answer.messages.ts";

/** Limit on objections answered in one submission; each adds an email and several rows to the write. */
const maxAnswersPerPost = 20;

/** The form that answers an objection. The text is optional when the finding is `vague`. */
export function objectionAnswerForm(language: Language, openCount: number) {
  const messages = objectionAnswerMessages[language];
  const text = field.prose({ label: messages.answer, hint: messages.answerHint, maxChars: 2000 });
  return defineForm(
    language,
    {
      finding: field.choice({
        label: messages.finding,
        error: messages.errors.finding,
        options: ObjectionFinding.options.map((value) => ({
          value,
          label: objectionMessages[language].findings[value],
          hint: value === "vague" ? messages.vagueHint : messages.openHint,
        })),
      }),
      answer: { ...field.optional(text), control: text.control },
      all: field.when(openCount > 1, field.checkbox({ label: messages.all(openCount) })),
    },
    ({ finding, answer = "" }) => ({
      answer: finding !== "vague" && answer.length < 10 && messages.errors.answer,
    }),
  );
}

/** Checks whether an objection already has exactly this answer, as after a repeated submission. */
export const hasSameAnswer = (
  events: readonly NominationEvent[],
  number: number,
  { finding, answer }: { readonly finding: string; readonly answer: string },
): boolean =>
  events.some(
    ({ kind, facts }) =>
      kind === "objection-answered" &&
      facts["to"] === String(number) &&
      facts["finding"] === finding &&
      facts["answer"] === answer,
  );

/**
 * Selects the unanswered objections that a submission answers: the one shown or, with `all`, as many as the batch limit
 * allows.
 */
export function selectObjectionsToAnswer(
  objections: readonly Objection[],
  shownNumber: number,
  { all }: { readonly all: boolean },
): readonly Objection[] {
  const open = objections.filter(({ answeredAt }) => answeredAt === undefined);
  // If the form is submitted twice, the second submission must not answer other objections.
  return open.some(({ number }) => number === shownNumber)
    ? open.filter(({ number }) => all || number === shownNumber).slice(0, maxAnswersPerPost)
    : [];
}
