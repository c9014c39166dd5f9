import type { WaitingRenumbering } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { decisionNumberPattern } from "#functions/nominations/eligibility/declared-awards.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FieldInput, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { linkedField } from "#functions/submissions/renumber/renumbering.rules.ts";
import { getAward, isAwardCode, grantedAwardCodes } from "#schemas/catalogue/awards.ts";
import { maxYearsToDecision } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isTeamName } from "#schemas/rules/team-name.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { resolveAwardName } from "./earlier-award.rules.ts";
import { earlierAwardMessages } from "./earlier-awards.messages.ts";
import { oldRegisterMessages } from "./old-register/old-register.messages.ts";

export function entryForm(language: Language, unitName: string, today: LocalDate) {
  const { fields: labels, errors } = earlierAwardMessages[language];
  const fields = {
    who: field.choice({
      label: labels.who,
      options: [
        { value: "collective", label: unitName },
        { value: "team", label: labels.team },
        { value: "individual", label: labels.person },
      ],
    }),
    teamName: field.onlyIf("who", "team", field.name({ label: labels.teamName, hint: labels.teamHint, maxChars: 200 })),
    name: field.onlyIf("who", "individual", field.personName({ label: labels.name, maxChars: 120 })),
    namesake: field.onlyIf(
      "who",
      "individual",
      field.optional(field.name({ label: labels.namesake, hint: labels.namesakeHint, maxChars: 200 })),
    ),
    award: field.choice({
      label: labels.award,
      options: [
        ...grantedAwardCodes.map((value) => ({ value, label: getAward(value).name[language] })),
        { value: "other" as const, label: labels.other },
      ],
    }),
    otherAward: field.onlyIf(
      "award",
      "other",
      field.name({ label: labels.otherAward, hint: labels.otherAwardHint, maxChars: 200 }),
    ),
    year: field.line({
      label: labels.year,
      hint: labels.yearHint,
      error: errors.year,
      maxChars: 10,
      width: "short",
      schema: { safeParse: (text) => ({ success: /^(?:19|20)\d\d$/u.test(text) }) },
    }),
    number: field.line({
      label: labels.number,
      error: errors.number,
      hint: labels.numberHint,
      maxChars: 60,
      width: "medium",
      schema: { safeParse: (text) => ({ success: /\d/u.test(text) }) },
    }),
    date: field.date({ label: labels.date }),
    issuer: field.name({ label: labels.issuer, hint: labels.issuerHint, maxChars: 200 }),
  };
  return defineForm(language, fields, ({ who, award = "other", otherAward, year, date }) => {
    const code = otherAward === undefined ? award : resolveAwardName(otherAward);
    const gap = Number((date ?? today).slice(0, 4)) - Number(year);
    const kind = who && toNomineeKind(who);
    return {
      award: kind !== undefined && isAwardCode(code) && !getAward(code).for.includes(kind) && errors.notFor[kind],
      date: date !== undefined && date > today && errors.future,
      year:
        gap < 0
          ? errors.yearAfter
          : date !== undefined && gap > maxYearsToDecision && errors.yearBefore(maxYearsToDecision),
    };
  });
}

/** Converts the form's values to what an entry says about its award. */
export const toEnteredAward = (values: ValuesOf<typeof entryForm>, unit: Organisation) => ({
  organisationId: unit.id,
  nomineeKind: toNomineeKind(values.who),
  nominee: values.name ?? values.teamName ?? unit.name,
  ...(values.namesake !== undefined && { namesake: values.namesake }),
  award: values.otherAward === undefined ? values.award : resolveAwardName(values.otherAward),
  year: Number(values.year),
  number: values.number,
  date: values.date,
  issuer: values.issuer,
});

const toNomineeKind = (who: Nominee["kind"] | "team"): Nominee["kind"] => (who === "team" ? "collective" : who);

function toAwardeeInput(kind: Nominee["kind"], name: string, unitNames: readonly string[]): FieldInput {
  if (kind === "individual") return { who: kind, name };
  return isTeamName(name, unitNames) ? { who: "team", teamName: name } : { who: kind };
}

/** Converts an entry to the values that prefill the form, to correct it or enter its next year. */
export const toEntryInput = (entry: EarlierAward, unitNames: readonly string[]) => ({
  ...toAwardeeInput(entry.nomineeKind, entry.nominee, unitNames),
  namesake: entry.namesake,
  ...(isAwardCode(entry.award) ? { award: entry.award } : { award: "other", otherAward: entry.award }),
  issuer: entry.issuer,
  ...((entry.state === "refused" || entry.state === "withdrawn") && {
    year: String(entry.year),
    number: entry.number,
    date: formatShortDate(entry.date),
  }),
});

/** Prefills the form from a line of a dossier: `Bằng khen, 2019, 178/QĐ-UBND ngày 08/5/2019`. */
export function parseDeclaredAward(
  { kind, name, namesake }: Nominee,
  line: string,
  unitNames: readonly string[],
): FieldInput {
  const [title = ""] = line.split(/[,;(]| (?:năm )?(?=\d{4}\b)/u);
  const award = resolveAwardName(title.trim());
  return {
    ...toAwardeeInput(kind, name, unitNames),
    namesake,
    ...(isAwardCode(award) ? { award } : award !== "" && { award: "other", otherAward: award }),
    year: /(?<![\d/])(?:19|20)\d\d(?![\d/])/u.exec(line)?.[0],
    number: decisionNumberPattern.exec(line)?.[0],
    date: /\d\d?\/\d\d?\/\d{4}/u.exec(line)?.[0],
  };
}

/** An entry from an old register is compared with that, and not with a scan. */
export const getEntryMessages = (language: Language, { listed }: EarlierAward) => ({
  ...earlierAwardMessages[language],
  ...(listed && oldRegisterMessages[language].entry),
});

/** Defines the form for refusing an entry or withdrawing a confirmed one. */
export const reasonForm = (language: Language) =>
  defineForm(language, {
    reason: field.prose({ label: earlierAwardMessages[language].reason, maxChars: 500, rows: 3 }),
  });

/** `grantedCount` is how many awards of the entry's decision or list the viewer may confirm. */
export const confirmForm = (
  language: Language,
  entry: EarlierAward,
  grantedCount = 0,
  linked?: readonly WaitingRenumbering[],
) =>
  defineForm(language, {
    together: field.when(
      grantedCount > 1,
      field.checkbox({ label: earlierAwardMessages[language].together(grantedCount) }),
    ),
    linked: linkedField(language, linked),
    action: field.consent({ label: getEntryMessages(language, entry).compared, value: "confirm" }),
  });
