import { RadioGroup } from "#functions/platform/components/forms/choices.tsx";
import type { FieldError } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { unitQuestionMessages } from "./unit-questions.messages.ts";
import { toUnitAnswer, type UnitQuestion } from "./unit-questions.rules.ts";

type Props<Row> = {
  readonly question: UnitQuestion<Row>;
  readonly describeRow: (row: Row) => string;
  readonly otherAnswers?: readonly { readonly value: string; readonly label: string; readonly hint: string }[];
  /** Says why a unit is offered, if its name does not. */
  readonly explainChoice?: (unitId: string) => readonly string[];
  readonly errors?: readonly FieldError[];
};

const maxShownRows = 3;

/** No unit is preselected, even a single one: the nearest name may be another cooperative's. */
export function UnitQuestionField<Row>(props: Props<Row>) {
  const { question, describeRow, otherAnswers = [], explainChoice, errors = [] } = props;
  const messages = unitQuestionMessages[usePageContext().language];
  const { field, name, address, asked, choices, answer } = question;
  const rows = asked.slice(0, maxShownRows).map(({ row }) => describeRow(row));
  const more = asked.length > rows.length ? [messages.moreRows(asked.length - rows.length)] : [];
  const units = choices.map((unit) => ({
    value: toUnitAnswer(unit.id),
    label: unit.name,
    hint: [
      ...(explainChoice?.(unit.id) ?? []),
      unit.place,
      unit.registrationNumber,
      unit.until && messages.until(formatShortDate(unit.until)),
    ]
      .filter(Boolean)
      .join(" · "),
  }));

  return (
    <RadioGroup
      name={field}
      label={messages.question(address === "" ? name : `${name}, ${address}`)}
      hint={[...rows, ...more].join("; ")}
      options={[...units, ...otherAnswers, { value: "none", label: messages.none }]}
      value={answer}
      errors={errors}
    />
  );
}
