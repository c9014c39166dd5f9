import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { type AwardCode, awardCodes, getAward, shortAwardName, isPaperAward } from "#schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { hasSameNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { labelLine } from "#schemas/rules/registry/namesakes.rules.ts";
import {
  getStandingNumber,
  type ProvinceSubmission,
  type SubmissionEntry,
} from "#schemas/submissions/province-submission.ts";
import type { NumberAndDate } from "#schemas/submissions/submission-reference.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { getSubmissionKind } from "../paper-entries.rules.ts";
import { answerMessages } from "./answers.messages.ts";

/** Names an entry in forms. */
export const entryKey = ({ nominationId }: SubmissionEntry, index: number): string => nominationId ?? String(index + 1);

export const otherAwardField = (key: string) => `award-${key}` as const;

/** An entry, by its index, and the award that it was granted. Without `award` it was refused. */
export type Outcome = { readonly entry: number; readonly award: AwardCode | undefined };

/** The number is cited as it is typed, and only its code says whose paper it is. A date after it is no code. */
const numberWithCode = /^\D*\d[\d./]*\p{L}? ?[/ –-] ?(?!ngày|năm|của)\p{L}{2}/iu;

/** The number and date of a grantor's paper. */
export function paperFields(language: Language, submission: ProvinceSubmission, today: LocalDate) {
  const messages = answerMessages[language];
  return {
    number: field.line({
      label: messages.number,
      hint: messages.numberHint,
      error: messages.numberError,
      maxChars: 60,
      width: "medium",
      schema: { safeParse: (text) => ({ success: numberWithCode.test(text.normalize("NFC")) }) },
    }),
    date: field.date({ label: messages.date, min: getStandingNumber(submission).date, max: today }),
  };
}

/** The form that records one answering document. It accepts every entry, answered or not. */
export function answerForm(
  language: Language,
  submission: ProvinceSubmission,
  units: readonly Organisation[],
  today: LocalDate,
) {
  const messages = answerMessages[language];
  const options = submission.entries.map((entry, index) => ({
    value: entryKey(entry, index),
    label: labelLine(entry.name, entry.nominee, units),
    hint: entry.award && shortAwardName(entry.award)[language],
  }));
  const names = (label: string, hint?: string) =>
    optionalCheckboxes(language, { label, options, ...(hint && { hint }) });

  const otherAwards: Record<`award-${string}`, FieldDefinition<AwardCode | undefined>> = {};
  for (const [index, entry] of submission.entries.entries()) {
    const { label = entry.name, hint: proposed } = options[index] ?? {};
    const fullLabel = proposed === undefined ? label : messages.proposedFor(label, proposed);
    otherAwards[otherAwardField(entryKey(entry, index))] = otherAwardChoice(language, entry, fullLabel);
  }

  const facts = {
    ...paperFields(language, submission, today),
    issuer: field.name({ label: messages.issuer, hint: messages.issuerHint, maxChars: 200 }),
    granted: names(messages.granted, messages.grantedHint),
    refused: names(messages.refused),
  };
  const fields: typeof facts & typeof otherAwards = Object.assign(facts, otherAwards);

  return defineForm(language, fields, (values) => {
    const { granted = [], refused = [] } = values;
    const twice = options.find(({ value }) => granted.includes(value) && refused.includes(value));
    const unticked = options.filter(
      ({ value }) => values[otherAwardField(value)] !== undefined && values.granted?.includes(value) === false,
    );
    return {
      ...Object.fromEntries(unticked.map(({ value, label }) => [otherAwardField(value), messages.notTicked(label)])),
      granted: values.refused?.length === 0 && granted.length === 0 && messages.nobody,
      refused: twice && messages.both(twice.label),
    };
  });
}

/** Its value lists the entries that the page offered, so that a repeated form means the same names. */
export const tickAllField = "grantedAll";

/** Ticks as granted every name that the box for all stands for, except those that are ticked as refused. */
export function expandTickAll(posted: URLSearchParams): URLSearchParams {
  const ticked = new Set([...posted.getAll("granted"), ...posted.getAll("refused")]);
  const offered = new Set(posted.get(tickAllField)?.split(" "));
  const added = [...offered.difference(ticked)].map((key): [string, string] => ["granted", key]);
  return new URLSearchParams([...[...posted].filter(([name]) => name !== tickAllField), ...added]);
}

/** Either list of names may be empty, so nothing ticked is no error. */
function optionalCheckboxes(
  language: Language,
  texts: Parameters<typeof field.checkboxes<string>>[0],
): FieldDefinition<readonly string[]> {
  const { control, read } = field.checkboxes(texts);
  return {
    control,
    read: (...args) => {
      const result = read(...args);
      if (!("error" in result)) return result;
      return result.isEmpty === true ? { value: [] } : { error: answerMessages[language].notProposed };
    },
  };
}

function otherAwardChoice(
  language: Language,
  entry: SubmissionEntry,
  label: string,
): FieldDefinition<AwardCode | undefined> {
  const options = listOtherAwards(entry).map((value) => ({ value, label: shortAwardName(value)[language] }));
  return field.optional(field.choice({ label, as: "select", options }));
}

export const listOtherAwards = ({ award, nominee }: SubmissionEntry): AwardCode[] =>
  awardCodes.filter(
    (code) =>
      code !== award &&
      isPaperAward(code) === isPaperAward(award ?? "") &&
      getSubmissionKind(code) === "proposal" &&
      getAward(code).for.some((kind) => kind === nominee?.kind),
  );

type AnswerValues = NonNullable<ReturnType<ReturnType<typeof answerForm>["parse"]>["values"]>;

export const listOutcomes = ({ entries }: ProvinceSubmission, values: AnswerValues): Outcome[] =>
  entries.flatMap((entry, index): Outcome[] => {
    const key = entryKey(entry, index);
    if (values.granted.includes(key)) return [{ entry: index, award: values[otherAwardField(key)] ?? entry.award }];
    return values.refused.includes(key) ? [{ entry: index, award: undefined }] : [];
  });

/**
 * `0614/qd-ubnd` and `614` are `614/QĐ-UBND`. A grantor numbers its decisions apart from its letters, and several
 * bodies may answer one proposal, so `614/UBND-NC` is another paper.
 */
export function hasSameNumberAndCode(answer: NumberAndDate, other: NumberAndDate): boolean {
  const toCode = ({ number }: NumberAndDate) => normaliseForSearch(number).replaceAll(/^\D+|[\d\s]/gu, "");
  const [first, second] = [toCode(answer), toCode(other)];
  return hasSameNumber(answer, other) && (first.startsWith(second) || second.startsWith(first));
}
