import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { getAward, shortAwardName } from "#schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { labelLine } from "#schemas/rules/registry/namesakes.rules.ts";
import { maxSubmissionEntries, ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findUnprintableTexts } from "#schemas/values/printable.ts";
import { getSubmissionCode } from "./province-submission.rules.ts";
import { getSubmissionMessages, type SubmissionMessages } from "./submission.messages.ts";

type Paper = Pick<ProvinceSubmission, "kind"> & {
  readonly allianceId?: string;
  /** A paper on dossiers cannot be older than their season. A decision from a typed list can. */
  readonly earliestDate?: LocalDate;
  /** What the alliance's latest decision cites. */
  readonly statute?: string | undefined;
};

/** Returns the rules that an alliance last cited. A merged alliance's do not bind its successor. */
export const findLatestStatute = (newestFirst: readonly ProvinceSubmission[], allianceId: string): string | undefined =>
  newestFirst.find((one) => one.kind === "decision" && one.allianceId === allianceId)?.statute;

/** The number, date and signer, which every paper has, and the rules that a decision cites. */
export function headingFields(language: Language, today: LocalDate, paper: Paper) {
  const messages = getSubmissionMessages(language, paper.kind).prepare;
  const number = field.number({
    label: messages.number,
    hint: messages.numberHint(getSubmissionCode(paper)),
    error: messages.numberError,
    min: 1,
    max: 99_999,
  });
  return {
    number: {
      ...number,
      read: (input, name) =>
        hasLetterSuffix(input.get(name) ?? "") ? { error: messages.numberError } : number.read(input, name, language),
    } satisfies typeof number,
    date: field.date({ label: messages.date, ...(paper.earliestDate && { min: paper.earliestDate }), max: today }),
    signer: field.personName({ label: messages.signer, maxChars: 120 }),
    signsAs: field.choice({
      label: messages.signsAs,
      options: ProvinceSubmission.shape.signer.shape.signsAs.options.map((value) => ({
        value,
        label: messages.capacities[value],
      })),
    }),
    statute: field.when(
      paper.kind === "decision",
      field.ifAbsent(
        paper.statute,
        field.refine(
          field.optional(field.line({ label: messages.statute, hint: messages.statuteHint, maxChars: 300 })),
          (text = "") => ({ value: trimCitation(text) }),
        ),
      ),
    ),
  };
}

/** A count ignores the words after it, but `12a` is another paper than `12`. */
const hasLetterSuffix = (text: string): boolean => /\d[ .-]?(?:\p{L}|bis)(?!\p{L})/iu.test(text);

/** The decision adds the opening words and the punctuation, which a clerk may have copied too. */
function trimCitation(text: string): string | undefined {
  const citation = text.replace(/^căn cứ(?: vào)?:?(?: |$)/iu, "").replace(/[\s.;,]+$/u, "");
  return citation === "" ? undefined : citation;
}

/** The form from which a submission is drawn for some of the `awaiting` nominations. */
export function prepareForm(
  language: Language,
  awaiting: readonly UnsubmittedNomination[],
  today: LocalDate,
  paper: Paper = {},
  units: Parameters<typeof labelLine>[2] = [],
) {
  const messages = getSubmissionMessages(language, paper.kind).prepare;
  const unprintable = awaiting.filter(({ nominee, merit }) => findUnprintableTexts([nominee, merit]).length > 0);
  return defineForm(
    language,
    {
      addressee: field.when(
        paper.kind === "proposal",
        field.name({ label: messages.addressee, hint: messages.addresseeHint, maxChars: 200 }),
      ),
      ...headingFields(language, today, paper),
      listed: field.checkboxes({
        label: messages.list,
        hint: messages.listHint,
        error: messages.listError,
        options: awaiting.map(({ id, nominee, award, merit }) => ({
          value: id,
          label: labelLine(nominee.name, { ...nominee, namesake: nominee.position }, units),
          hint: [getAward(award).name[language], merit].filter(Boolean).join(" · "),
          fold: { total: shortAwardName(award)[language], group: shortAwardName(award)[language] },
        })),
      }),
    },
    ({ date = today, listed = [] }) => ({
      date:
        awaiting.some(({ id, createdAt }) => listed.includes(id) && date < toLocalDate(createdAt)) &&
        messages.dateTooEarly,
      listed:
        listed.length > maxSubmissionEntries
          ? messages.tooMany(maxSubmissionEntries)
          : unprintable
              .filter(({ id }) => listed.includes(id))
              .map(({ nominee }) => messages.unprintable(nominee.name))[0],
    }),
  );
}

/** The form that issues a submission. Nothing is preselected, so a mail scanner cannot send it. */
export function issueForm(language: Language, kind?: Paper["kind"]) {
  const { how, ways } = getSubmissionMessages(language, kind).issue;
  return defineForm(language, {
    how: field.choice({
      label: how,
      options: [
        { value: "digital", label: ways.digital },
        { value: "scan", label: ways.scan },
      ],
    }),
  });
}

/** Why a submission cannot be issued. */
export type IssueProblem = keyof SubmissionMessages["problems"];

/** What an upload may be without being wrong for a scan. A clerk may certify a scan digitally. */
const scanOutcomes: ReadonlySet<IssueProblem> = new Set(["unsigned", "not-one-pdf", "other-document"]);

/** Whether the result of checking the uploads prevents issuing them as `how`. */
export const preventsIssue = (problem: IssueProblem, how: "digital" | "scan"): boolean =>
  how === "digital" || !scanOutcomes.has(problem);
