import { type FieldChange, mergeEdits, versionFieldName } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FieldInput, type Fields, toFormInput } from "#functions/platform/forms/form.rules.ts";
import { unprintableErrors } from "#functions/platform/messages/unprintable.messages.ts";
import { reportNumberField } from "#functions/platform/pure/number-input.ts";
import { needsOnlyMerit } from "#schemas/catalogue/awards.ts";
import type { ReportOutline } from "#schemas/catalogue/documents/outline-parts.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { AchievementReportInput } from "#schemas/nominations/achievement-report.ts";
import { maxMeritChars } from "#schemas/nominations/merit.ts";
import type { Nomination, NominationDetails, Nominee } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { isTypoCorrection } from "#schemas/rules/decisions/typo.rules.ts";
import { detailFieldLabel, dossierMessages } from "../dossier/dossier.messages.ts";
import { type DetailField, getNominationDetails } from "../dossier/editing.rules.ts";
import { startMessages } from "../eligibility/start.messages.ts";
import { salutationField } from "../start/start-form.rules.ts";
import { describeMessages } from "./describe.messages.ts";
import { type DetailError, maxDetailChars, parseDetailsForm } from "./details.rules.ts";
import { meritMessages } from "./merit.messages.ts";
import { hasOnlyMeritLine, isValidMerit, normaliseMerit } from "./merit.rules.ts";
import type { ReportPart } from "./parts.rules.ts";
import { composeAchievements, getReportAnswers, parseEarlierAwards, parseReportForm } from "./report.rules.ts";
import { dropMisleadingFigures, figureFieldName } from "./reported-figures.rules.ts";
import { readAddressedName } from "./salutation.rules.ts";

/** The questions of a nomination's report, the year that it covers, and the part being edited. */
export type PartSpec = {
  readonly outline: ReportOutline;
  readonly year: number;
  readonly part: ReportPart;
  readonly language: Language;
  /** Set if only a typo in this name may be corrected. */
  readonly submittedName?: string | undefined;
};

export type ReportInput = {
  readonly answers: AchievementReportInput;
  readonly formInput: NominationDetails;
  readonly merit: string;
  readonly salutation: Nominee["salutation"];
};

export const getStoredInput = (nomination: Nomination, year: number): ReportInput => ({
  answers: getReportAnswers(nomination, year),
  formInput: getNominationDetails(nomination),
  merit: nomination.merit ?? "",
  salutation: nomination.nominee.salutation,
});

function meritField(language: Language) {
  const { ask, askHint } = meritMessages[language];
  return field.prose({
    label: ask,
    hint: askHint(maxMeritChars),
    maxChars: maxMeritChars,
    rows: 3,
  });
}

/** The form of the part `merit`, for a page that does not load the report's outline. */
export const editMeritForm = (language: Language, { merit = "" }: Nomination) =>
  defineForm(language, { merit: meritField(language) }).edit({ merit });

function fieldsOf({ outline, year, part, language }: PartSpec, { nominee, ownerId, allianceId }: Nomination): Fields {
  const messages = describeMessages[language];
  const labels = dossierMessages[language].fields;
  switch (part) {
    case "merit":
      return { merit: meritField(language) };
    case "text":
      return {
        ...Object.fromEntries(
          outline.questions.map(({ key, ask, help, required }) => {
            const answer = field.prose({
              label: ask[language],
              hint: help[language],
              maxChars: maxDetailChars.achievements,
              rows: key === "achievements" ? 6 : 3,
            });
            return [key, required ? answer : field.optional(answer)];
          }),
        ),
        merit: field.optional(
          field.prose({
            label: meritMessages[language].label,
            hint: meritMessages[language].hint(nominee.kind, maxMeritChars),
            maxChars: maxMeritChars,
            rows: 3,
          }),
        ),
      };
    case "figures":
      return Object.fromEntries(
        outline.figures.flatMap((figure) =>
          (["now", "before"] as const).map((when) => [
            figureFieldName(figure.key, when),
            field.number({
              label: `${figure.label[language]} – ${messages.ofYear(when === "now" ? year : year - 1)}`,
              of: reportNumberField(figure),
            }),
          ]),
        ),
      );
    case "awards":
      return {
        nomineeName: field.name({
          label: detailFieldLabel("nomineeName", nominee, language),
          hint: messages.nameHint,
          maxChars: maxDetailChars.nomineeName,
        }),
        salutation: field.when(nominee.kind === "individual", salutationField(language)),
        position: field.name({
          label: labels.position,
          hint: startMessages[language].positionHint(ownerId === allianceId && ownerId !== nationalAllianceId),
          maxChars: maxDetailChars.position,
        }),
        earlierAwards: field.prose({
          label: labels.earlierAwards,
          maxChars: maxDetailChars.earlierAwards,
        }),
      } satisfies Record<Exclude<DetailField, "achievements"> | "salutation", unknown>;
  }
}

export function toFieldTexts({ answers, formInput, merit, salutation }: ReportInput): FieldInput {
  const { achievements: _composed, ...details } = formInput;
  return {
    ...details,
    merit,
    salutation,
    ...answers.texts,
    ...Object.fromEntries(
      Object.entries(answers.figures).flatMap(([key, { now, before }]) => [
        [figureFieldName(key, "now"), now],
        [figureFieldName(key, "before"), before],
      ]),
    ),
  };
}

export const editPartForm = (spec: PartSpec, nomination: Nomination) =>
  defineForm(spec.language, fieldsOf(spec, nomination)).edit(toFieldTexts(getStoredInput(nomination, spec.year)));

/** A posted part, merged over the stored report. */
export type PostedPart = ReportInput & {
  /** The answers that can be stored. */
  readonly report: AchievementReportInput;
  readonly errors: readonly DetailError[];
};

/** Reads a posted part. Unlike other forms it may be incomplete, so that it can be saved for later. */
export function parsePart(
  form: URLSearchParams,
  { outline, year, part, language, submittedName }: PartSpec,
  nomination: Nomination,
): PostedPart {
  const stored = getStoredInput(nomination, year);
  const merit = normaliseMerit(form.get("merit") ?? stored.merit);
  const answers = parseReportForm(
    form,
    outline,
    part === "merit" && isValidMerit(merit) ? withMeritAsAnswer(stored, merit) : stored.answers,
  );
  const report = dropMisleadingFigures(outline, answers, stored.answers);

  const composed = new URLSearchParams(form);
  composed.set("achievements", composeAchievements(outline, report));
  if (needsOnlyMerit(nomination.award)) composed.set("achievements", isValidMerit(merit) ? merit : stored.merit);
  const earlier = parseEarlierAwards(form);
  if (earlier !== undefined) composed.set("earlierAwards", earlier);
  const { name, salutation } = readAddressedName(form, nomination.nominee, language);
  if (form.has("nomineeName")) composed.set("nomineeName", name);

  const { formInput, errors } = parseDetailsForm(composed, stored.formInput);
  // `achievements` is composed of all answers, so its characters are reported at each question.
  const ownErrors = errors.filter((error) => error.kind !== "unprintable" || error.field !== "achievements");
  if (submittedName !== undefined && !isTypoCorrection(submittedName, formInput.nomineeName))
    ownErrors.push({ field: "nomineeName", kind: "not-a-typo" });

  return { formInput, errors: ownErrors, answers, report, merit, salutation };
}

/** The merit line stands for the achievements until something else is written there. */
function withMeritAsAnswer(stored: ReportInput, merit: string): AchievementReportInput {
  const { texts } = stored.answers;
  return hasOnlyMeritLine({ achievements: texts["achievements"] ?? "", merit: stored.merit })
    ? { ...stored.answers, texts: { ...texts, achievements: merit } }
    : stored.answers;
}

/**
 * Merges a posted part with a save that happened after its form was opened. Without a version, every field that differs
 * counts as edited on both sides.
 */
export function mergePart(
  form: URLSearchParams,
  spec: PartSpec,
  nomination: Nomination,
): { readonly merged: ReportInput; readonly changes: readonly FieldChange[] } {
  const stored = editPartForm(spec, nomination);
  const mine = toFormInput({
    ...toFieldTexts(parsePart(form, spec, nomination)),
    [versionFieldName]: form.get(versionFieldName) ?? "",
  });
  const { input, changes } = mergeEdits(stored, mine, stored.input);
  // A field that was emptied elsewhere is absent, and so takes the stored text too.
  return { merged: parsePart(input, spec, nomination), changes };
}

/** Replaces text that is too long, damaged or unprintable with what is stored, so that the rest can be saved. */
export function revertRefusedFields({ formInput, errors, report, merit, salutation }: PostedPart, stored: Nomination) {
  const refused = errors.filter(({ kind }) => kind !== "missing").map(({ field }) => field);
  return {
    ...formInput,
    ...Object.fromEntries(refused.map((field) => [field, getNominationDetails(stored)[field]])),
    ...(!refused.includes("achievements") && { report }),
    ...(isValidMerit(merit) && { merit }),
    salutation,
  };
}

/** Returns the errors of posted answers that cannot be printed. Such answers are saved all the same. */
export const findUnprintableAnswers = (form: URLSearchParams, { outline, language }: PartSpec) =>
  unprintableErrors(
    outline.questions.map(({ key }) => [key, form.get(key) ?? ""] as const),
    language,
  );
