import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { reassignFieldMessages } from "./reassign-fields.messages.ts";

/** A seat that can take over a review, as an option in the reassignment form. */
export type SeatChoice = {
  readonly value: string;
  readonly seat: Seat;
  readonly organisation: string;
  readonly people: readonly string[];
  /** It is the desk's only judge, who could then not do the desk's own appraisal. */
  readonly barsDesk?: boolean;
};

/** The form that gives a review to one of the offered seats, with a reason. */
export function reassignForm(language: Language, choices: readonly SeatChoice[]) {
  const messages = reassignFieldMessages[language];
  const onlyJudge = choices.find(({ barsDesk }) => barsDesk)?.people[0];
  const hint = onlyJudge === undefined ? messages.toHint : `${messages.toHint} ${messages.barsDesk(onlyJudge)}`;
  return defineForm(language, {
    to: field.oneOf(
      choices,
      ({ value, organisation, people }) => ({ value, label: messages.seat(organisation, people.join(", ")) }),
      { label: messages.to, hint, error: messages.errors.to, as: "select" },
    ),
    reason: field.note({
      label: messages.reason,
      hint: messages.reasonHint,
      error: messages.errors.reason,
      maxChars: 500,
    }),
  });
}

export type Reassignment = ValuesOf<typeof reassignForm>;
