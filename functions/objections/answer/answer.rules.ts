import { objectionMessages } from "#functions/nominations/dossier/objections.messages.ts";
import type { AnsweredObjection } from "#functions/nominations/dossier/objections.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import { type Objection, ObjectionFinding } from "#schemas/nominations/objection.ts";
import type { Language } from "#schemas/primitives.ts";
import { objectionAnswerMessages } from "./answer.messages.ts";

/** Limit on objections shown and answered at once; each adds an email and several rows to the write. */
const maxAnswersPerPost = 20;

/** The unanswered objections that the page shows, oldest first. */
export const selectShownObjections = (open: readonly Objection[]): readonly Objection[] =>
  open.slice(0, maxAnswersPerPost);

/** The numbers of the first and last objection that a submission answers. */
export type ObjectionRange = { readonly first: number; readonly last: number };

/** The form that answers an objection. The text is optional when the finding is `vague`. */
export function objectionAnswerForm(language: Language, open: readonly Objection[]) {
  const messages = objectionAnswerMessages[language];
  const shownCount = selectShownObjections(open).length;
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
      all: field.when(
        shownCount > 1,
        field.checkbox({ label: messages.all(shownCount), hint: messages.onlyFirst(open[0]?.number ?? 1) }),
      ),
    },
    ({ finding, answer = "" }) => ({
      answer: finding !== "vague" && answer.length < 10 && messages.errors.answer,
    }),
  );
}

/** A form that is shown again may list a newer objection, which the earlier tick for all did not mean. */
export function dropOutdatedTick(posted: URLSearchParams, open: readonly Objection[]): URLSearchParams {
  const input = new URLSearchParams(posted);
  if (selectShownObjections(open).at(-1)?.number !== Number(posted.get("lastShown"))) input.delete("all");
  return input;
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
      facts.to === String(number) &&
      facts.finding === finding &&
      facts.answer === answer,
  );

/** Numbers only grow, so the range leaves out an objection that arrived after the page was opened. */
export function selectObjectionsToAnswer(
  objections: readonly Objection[],
  { first, last }: ObjectionRange,
): readonly Objection[] {
  const open = objections.filter(({ number, answeredAt }) => answeredAt === undefined && number >= first);
  // If the form is submitted twice, the second submission must not answer other objections.
  if (open[0]?.number !== first) return [];
  return selectShownObjections(open).filter(({ number }) => number === first || number <= last);
}

/** Adds the text of those found vague, which their events leave out because the unit reads them. */
export const withObjectionTexts = (
  answered: readonly AnsweredObjection[],
  objections: readonly Objection[],
): readonly AnsweredObjection[] =>
  answered.map((one) => ({ ...one, text: one.text ?? objections.find(({ number }) => number === one.number)?.text }));
