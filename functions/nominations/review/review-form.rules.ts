import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type Fields, type FormState } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreLine } from "#schemas/nominations/scores.ts";
import { type Language, Prose } from "#schemas/primitives.ts";
import { mayEndAlone } from "../lifecycle/chosen.rules.ts";
import { appraisedScoreField } from "../scores/appraised-score.rules.ts";
import { checkReasons, pointsFields, toGivenPoints } from "../scores/points-form.rules.ts";
import { reviewListMessages } from "./list/review-list.messages.ts";
import { reviewMessages } from "./review.messages.ts";
import { listReturnableParts, takesScore, returnPartTitle, type ReviewAnswer } from "./review.rules.ts";

type Reviewed = {
  readonly stage: StageName;
  readonly nomination: Pick<Nomination, "allianceId" | "award" | "current" | "holder" | "route" | "scoreSheet">;
};
type FormValues = Readonly<Record<string, unknown>>;

const answers = ["approve", "return", "reject"] as const;

export const mayRejectInReview = (nomination: Reviewed["nomination"]): boolean =>
  mayEndAlone(nomination, nomination.holder?.role ?? "reviewer");

/** Only sending a submission advances a dossier from `dispatch`. */
const offeredAnswers = ({ stage, nomination }: Reviewed): readonly (typeof answers)[number][] =>
  answers.filter((one) =>
    one === "reject" ? mayRejectInReview(nomination) : one === "return" || stage !== "dispatch",
  );

/** Reasons are printed on the notice to the unit. */
const reasonLimits = { maxChars: 2000, printed: true } as const;

/** A score breaks ties in a ranking, so an award that is not ranked needs none. */
function scoreField(language: Language, award: AwardCode): FieldDefinition {
  const { approve } = reviewMessages[language];
  const score = appraisedScoreField(language, { label: approve.score, hint: approve.scoreHint });
  return getAward(award).perCluster ? score : field.optional(score);
}

/** The criteria that the reviewer scores: none except at the appraisal of a scored dossier. */
export const scoredLines = ({ stage, nomination }: Reviewed): readonly ScoreLine[] =>
  takesScore(stage, nomination.award) ? (nomination.scoreSheet?.lines ?? []) : [];

const approvalFields = (language: Language, reviewed: Reviewed): Fields =>
  takesScore(reviewed.stage, reviewed.nomination.award) && !reviewed.nomination.scoreSheet
    ? { score: scoreField(language, reviewed.nomination.award) }
    : pointsFields(language, scoredLines(reviewed), "appraised");

/** A box and a reason per part. A ticked box needs a reason. */
function returnFields(language: Language, { nomination }: Reviewed): Fields {
  const { returnDossier, errors } = reviewMessages[language];
  return Object.fromEntries(
    listReturnableParts(nomination.award).flatMap((part): [string, FieldDefinition][] => {
      const title = returnPartTitle(part, language);
      const { control, read } = field.prose({
        ...reasonLimits,
        label: returnDossier.why(title),
        hint: part === "tax-confirmation" ? returnDossier.whyHint : undefined,
        error: errors["reason-missing"](title),
        rows: 2,
      });
      const isReturned = (input: URLSearchParams) =>
        input.has(`fix-${part}`) || Prose.parse(input.get(`why-${part}`) ?? "") !== "";
      const why: FieldDefinition = {
        control,
        read: (input, name) => (isReturned(input) ? read(input, name, language) : { value: undefined }),
      };
      return [
        [`fix-${part}`, field.checkbox({ label: title })],
        [`why-${part}`, why],
      ];
    }),
  );
}

const onlyFor = (answer: ReviewAnswer["answer"], fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, one]) => [name, field.onlyIf("answer", answer, one)]));

function reviewForm(language: Language, reviewed: Reviewed) {
  const { answerLegend, approve, returnDossier, reject, errors } = reviewMessages[language];
  const titles = { approve: approve.title, return: returnDossier.title, reject: reject.title };
  const fields: Fields = {
    answer: field.choice({
      label: answerLegend,
      error: errors.choose,
      options: offeredAnswers(reviewed).map((value) => ({ value, label: titles[value] })),
    }),
    ...onlyFor("approve", approvalFields(language, reviewed)),
    ...onlyFor("return", returnFields(language, reviewed)),
    ...onlyFor("reject", {
      reason: field.prose({
        ...reasonLimits,
        label: reject.reason,
        hint: reject.reasonHint,
        error: errors["reject-reason"],
        rows: 4,
      }),
    }),
  };
  // An invalid reason is absent from the values and has its own error.
  const returnsNothing = (values: FormValues) =>
    listReturnableParts(reviewed.nomination.award).every(
      (part) => `why-${part}` in values && values[`why-${part}`] === undefined,
    );
  return defineForm(language, fields, (values) => ({
    ...checkReasons(language, values, scoredLines(reviewed), "appraised"),
    ...checkUntickedReasons(language, values, reviewed),
    "fix-text": values["answer"] === "return" && returnsNothing(values) && errors["nothing-returned"],
  }));
}

/**
 * A reviewer who has unticked a box may not mean its reason to reach the unit. Old browsers show every field, so
 * reasons without any ticked box are accepted.
 */
function checkUntickedReasons(
  language: Language,
  values: FormValues,
  { nomination }: Reviewed,
): Record<string, string> {
  const parts = listReturnableParts(nomination.award);
  const unticked = parts.filter((part) => values[`fix-${part}`] !== true);
  if (unticked.length === parts.length) return {};

  const explain = reviewMessages[language].errors["reason-unticked"];
  return Object.fromEntries(
    unticked
      .filter((part) => typeof values[`why-${part}`] === "string")
      .map((part) => [`why-${part}`, explain(returnPartTitle(part, language))]),
  );
}

/** The review form with no answer chosen. The appraiser's points start from the latest ones. */
export const blankReviewForm = (language: Language, reviewed: Reviewed): FormState =>
  reviewForm(language, reviewed).blank(
    Object.fromEntries(
      scoredLines(reviewed).map(({ criterion, self, checked }) => {
        const { points } = checked ?? self;
        return [`points-${criterion.id}`, points === undefined ? "" : formatFigure(points, language)];
      }),
    ),
  );

type ParsedReview = {
  readonly form: FormState;
  /** Set only if the form is valid. */
  readonly review?: ReviewAnswer;
  /** The request has a field or value that the form does not offer, and is refused as a whole. */
  readonly notOffered: boolean;
};

/** Parses a posted review form into the reviewer's answer, or into its errors. */
export function parseReviewForm(language: Language, reviewed: Reviewed, posted: URLSearchParams): ParsedReview {
  const form = reviewForm(language, reviewed).parse(posted);
  if (!hasOnlyOfferedValues(form)) return { form: { ...form, errors: [] }, notOffered: true };
  return {
    form,
    notOffered: false,
    ...(form.values && { review: toReview(form.values, reviewed) }),
  };
}

const hasOnlyOfferedValues = ({ fields, input }: FormState): boolean =>
  new Set(input.keys()).size === input.size &&
  [...input].every(([name, value]) => {
    if (name === "answer") return value === "" || answers.some((answer) => answer === value);
    if (!Object.hasOwn(fields, name)) return name === "nonce";
    return !name.startsWith("fix-") || value === "yes";
  });

function toReview(values: FormValues, reviewed: Reviewed): ReviewAnswer {
  const { answer, reason, score } = values;
  if (typeof reason === "string") return { answer: "reject", reason };
  if (answer === "return") {
    const reasons = listReturnableParts(reviewed.nomination.award).flatMap((part) => {
      const why = values[`why-${part}`];
      return typeof why === "string" ? [{ ...(part !== "text" && { slot: part }), reason: why }] : [];
    });
    return { answer, reasons };
  }
  if (typeof score === "number") return { answer: "approve", score };
  const given = toGivenPoints(values, scoredLines(reviewed));
  if (given.size === 0) return { answer: "approve" };
  const total = [...given.values()].reduce((sum, { points }) => sum + points, 0);
  return { answer: "approve", score: total, given };
}

/** The form that approves several dossiers at once. None of them is ranked. */
export function listReviewForm(language: Language, stages: readonly StageName[]) {
  const { choice, score: label, scoreHint: hint } = reviewListMessages[language];
  const score = appraisedScoreField(language, { label, hint });
  return defineForm(language, {
    consent: field.consent({ label: choice }),
    score: field.when(
      stages.some((stage) => takesScore(stage)),
      field.optional(score),
    ),
  });
}
