import type { FieldTexts } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import type { FieldMessages, Values } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { RuleChange } from "#schemas/votes/vote-regulation.ts";
import type { Share } from "#schemas/votes/vote-rule.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { formatShare } from "./regulation.rules.ts";

/** The initial input of `ruleChangeFields`: no change. */
export const noRuleChange = {
  passing: "same",
  absent: "same",
  basis: "same",
  ties: "same",
  rounds: "same",
} as const;

export function ruleChangeFields(language: Language, currentQuorum: string) {
  const messages = regulationMessages[language];
  const { errors } = messages;
  const choice = (texts: FieldTexts, options: readonly (readonly [string, string])[]) =>
    field.ifEmpty(
      "same",
      field.choice({
        ...texts,
        options: [{ value: "same", label: messages.same }, ...options.map(([value, label]) => ({ value, label }))],
      }),
    );
  const places = (name: "alliancePlaces" | "cooperativePlaces") =>
    field.optional(field.number({ label: messages[name], hint: messages[`${name}Hint`], error: errors[name] }));
  return {
    passing: choice({ label: messages.passing, hint: messages.passingHint }, [
      ["majority", messages.majority],
      ["percent", messages.percent],
    ]),
    percent: field.onlyIf(
      "passing",
      "percent",
      shareField({
        label: messages.percentValue,
        hint: messages.percentHint,
        error: errors.percent,
      }),
    ),
    quorum: field.optional(
      shareField({
        label: messages.quorum,
        hint: messages.quorumHint(currentQuorum),
        error: errors.quorum,
      }),
    ),
    absent: choice({ label: messages.absent }, Object.entries(messages.absentOptions)),
    basis: choice({ label: messages.basis }, Object.entries(messages.basisOptions)),
    ties: choice({ label: messages.ties }, Object.entries(messages.tiesOptions)),
    rounds: choice({ label: messages.rounds, hint: messages.roundsHint }, [
      ["2", messages.again],
      ["1", messages.chair],
    ]),
    alliancePlaces: places("alliancePlaces"),
    cooperativePlaces: places("cooperativePlaces"),
  };
}

type RuleChangeFields = ReturnType<typeof ruleChangeFields>;
type RuleChangeValues = Partial<Values<RuleChangeFields>>;

/** Checks that the places are given for both kinds of nominee or for neither, and that they fit. */
export function checkPlaces(
  language: Language,
  { alliancePlaces: alliance, cooperativePlaces: cooperative }: RuleChangeValues,
  maxPlaces: number,
): FieldMessages<RuleChangeFields> {
  if (alliance === undefined && cooperative === undefined) return {};
  const { errors } = regulationMessages[language];
  const isTooMany = alliance !== undefined && cooperative !== undefined && alliance + cooperative > maxPlaces;
  return {
    alliancePlaces: (alliance === undefined || isTooMany) && errors.alliancePlaces,
    cooperativePlaces: (cooperative === undefined || isTooMany) && errors.cooperativePlaces,
  };
}

/** Returns what valid fields change. The result is empty if they change nothing. */
export function toRuleChange(values: RuleChangeValues): RuleChange {
  const { percent, quorum, alliancePlaces: alliance, cooperativePlaces: cooperative } = values;
  const { shape } = RuleChange;
  const absent = shape.absent.safeParse(values.absent).data;
  const basis = shape.basis.safeParse(values.basis).data;
  const ties = shape.ties.safeParse(values.ties).data;
  const rounds = shape.rounds.safeParse(Number(values.rounds)).data;
  return {
    ...(values.passing === "majority" && { passing: values.passing }),
    ...(percent && toPassing(percent)),
    ...(quorum && { quorum }),
    ...(absent && { absent }),
    ...(basis && { basis }),
    ...(ties && { ties }),
    ...(rounds !== undefined && { rounds }),
    ...(alliance !== undefined && cooperative !== undefined && { placesByKind: { alliance, cooperative } }),
  };
}

const toPassing = (share: Share): RuleChange =>
  share.of === 100 ? { passing: { percent: share.parts } } : { passingShare: share };

/** Reads `2/3`, `⅔`, `75%` or `75`. The share must be above zero and at most the whole. */
const shareField = (texts: FieldTexts & { readonly error: string }) =>
  field.refine(field.note({ ...texts, maxChars: 30, width: "short" }), (text) => {
    // NFKC spells `⅔` with a fraction slash.
    const [, parts, of = "100"] = /^(\d{1,3}) ?(?:%|[/⁄] ?(\d{1,2}))?$/u.exec(text.normalize("NFKC")) ?? [];
    const value: Share = { parts: Number(parts), of: Number(of) };
    return value.parts >= 1 && value.parts <= value.of
      ? { value, understood: formatShare(value) }
      : { error: texts.error };
  });
