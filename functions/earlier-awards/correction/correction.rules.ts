import { listOtherAwards } from "#functions/nominations/province-submission/answers/answer-form.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { Language } from "#schemas/primitives.ts";
import type { ProvinceSubmission, SubmissionEntry } from "#schemas/submissions/province-submission.ts";
import { correctionMessages } from "./correction.messages.ts";

/** A grantor may give another award than the proposed one. An alliance's own decision has only one. */
export function correctionForm(language: Language, { kind }: ProvinceSubmission, listed: SubmissionEntry) {
  const messages = correctionMessages[language];
  const codes = [...(listed.award ? [listed.award] : []), ...(kind === "proposal" ? listOtherAwards(listed) : [])];
  return defineForm(language, {
    name:
      listed.nominee?.kind === "individual"
        ? field.personName({ label: messages.name, maxChars: 120 })
        : field.line({ label: messages.name, maxChars: 200 }),
    award: field.choice({
      label: messages.award,
      options: codes.map((value) => ({ value, label: getAward(value).name[language] })),
    }),
    reason: field.prose({ label: messages.reason, maxChars: 500, rows: 3 }),
  });
}

export const formatLine = (name: string, award: AwardCode | undefined, language: Language): string =>
  `${name}: ${award ? getAward(award).name[language] : correctionMessages[language].notGranted}`;
