import { loadAwardsByUnit } from "#functions/nominations/eligibility/past-awards.ts";
import {
  buildNameQuestion,
  describeNewName,
  nameOwnerField,
  needsAnswer,
} from "#functions/nominations/former-names/name-question.rules.ts";
import { defineForm, type FormState } from "#functions/platform/forms/form.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Id, Language } from "#schemas/primitives.ts";
import { getPresentName } from "#schemas/rules/decisions/issued-award.rules.ts";
import type { AmendmentInput, NameAnswer } from "./start-amendment.ts";

export type NameQuestions = {
  readonly blank: FormState;
  /** `answers` is undefined until every question has one. */
  readonly parse: (posted: URLSearchParams) => { readonly form: FormState; readonly answers: NameAnswer[] | undefined };
};

/** Loads the form that asks whose each name is that an amendment replaces. */
export async function loadNameQuestions(
  deps: Pick<Deps, "registry">,
  original: Decision,
  { changes }: AmendmentInput,
  language: Language,
): Promise<NameQuestions> {
  const newNames = new Map(changes.filter(({ part }) => part === "name").map((one) => [one.nominationId, one.to]));
  const renamed = original.awardees.filter(({ nominationId }) => newNames.has(nominationId));
  const units = await loadAwardsByUnit(
    deps,
    renamed.map(({ nominee }) => nominee.organisationId),
  );

  const asked = renamed.flatMap((awardee) => {
    const { nominationId, nominee } = awardee;
    const former = { ...nominee, name: getPresentName(original, awardee) };
    const unitAwards = units.get(nominee.organisationId) ?? { awards: [], names: [] };
    const question = buildNameQuestion(former, nominationId, unitAwards);
    const newName = newNames.get(nominationId) ?? former.name;
    if (!needsAnswer(question, newName)) return [];

    const note = describeNewName(buildNameQuestion({ ...nominee, name: newName }, nominationId, unitAwards), language);
    return [{ nominationId, question, note, fieldName: toFieldName(nominationId) }];
  });
  const definition = defineForm(
    language,
    Object.fromEntries(
      asked.map(({ fieldName, question, note }) => [fieldName, nameOwnerField(language, question, note)]),
    ),
  );

  const parse: NameQuestions["parse"] = (posted) => {
    const form = definition.parse(posted);
    const { values } = form;
    const answers =
      values &&
      asked.map(({ nominationId, question, fieldName }) => ({
        nominationId,
        name: question.name,
        whose: values[fieldName],
      }));
    return { form, answers };
  };
  return { blank: definition.blank(), parse };
}

/** Whether a form that is sent again answers as the one that was saved. */
export function repeatsAnswers({ awardees }: Decision, { amends }: Decision, posted: URLSearchParams): boolean {
  return (amends?.changes ?? []).every(({ nominationId, part, from }) => {
    const { nameAnswers = [] } = awardees.find((awardee) => awardee.nominationId === nominationId) ?? {};
    const saved = part === "name" ? nameAnswers.find(({ name }) => name === from) : undefined;
    return !saved || saved.whose === posted.get(toFieldName(nominationId));
  });
}

const toFieldName = (nominationId: Id): string => `whose-${nominationId}`;
