import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { submissionForms } from "../../../schemas/catalogue/letter-forms.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import type { Confirmed } from "../../../schemas/dossier.ts";
import type { LetterPaper } from "../../../schemas/papers/letter-paper.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { dayOf, momentInWords } from "../../../schemas/values/dates.ts";
import { granted } from "./grant.rules.ts";
import { regulationBases } from "./bases.rules.ts";
import { letterWords } from "./letter.messages.ts";

/** What the cooperative's letter is made of. */
export type SubmissionFacts = {
  readonly nomination: Nomination;
  readonly season: Pick<Season, "kind" | "name" | "year">;
  readonly owner: Pick<Organisation, "id" | "joining" | "kind" | "name">;
  /** Name of the alliance that appraises. */
  readonly alliance: string;
  /** The day whose regulations it cites. */
  readonly day: LocalDate;
  /** Who answers for it; until then it is signed by hand. */
  readonly confirmed?: Confirmed | undefined;
  /** What the system confirms is a sample where its seal is one. */
  readonly mode?: LetterPaper["mode"];
};

const words = letterWords.submission;

/** Number, day and signature of a cooperative's paper: by hand, or as its head has confirmed it. */
export const signedBy = (
  { code, title }: (typeof submissionForms)[Organisation["kind"]],
  confirmed: Confirmed | undefined,
): Pick<LetterPaper, "code" | "date" | "number" | "signature"> =>
  confirmed === undefined
    ? { number: null, code, date: null, signature: { title, hint: words.hint, name: "" } }
    : {
        number: null,
        date: dayOf(confirmed.at),
        signature: {
          title,
          name: confirmed.by,
          hint: letterWords.confirmed(momentInWords(confirmed.at), confirmed.email),
        },
      };

/** The letter by which a cooperative proposes, from what it typed. */
export const submissionLetter = (facts: SubmissionFacts): LetterPaper => {
  const { nomination, season, owner, alliance, day } = facts;
  const { award, nominee } = nomination;
  const form = submissionForms[owner.kind];
  const to = owner.id === nomination.allianceId ? words.national : alliance;
  const grant = granted({ award, year: season.year }, season.kind);
  const papers = awardOf(award).required.filter((slot) => slot !== "submission-letter");
  return {
    mode: facts.mode ?? "configured",
    issuer: [owner.name.toLocaleUpperCase("vi")],
    place: nomination.province,
    kind: words.kind,
    subject: words.subject(grant),
    address: letterWords.address(to),
    bases: regulationBases(day),
    parts: [
      { paragraphs: [words.opening(owner.name, to, grant, nominee.name)] },
      { heading: words.nominee, paragraphs: [nomineeLine(facts)] },
      { heading: words.merits, paragraphs: meritLines(nomination) },
      { heading: words.earlier, paragraphs: linesOf(nomination.earlierAwards) },
      {
        heading: words.papers,
        paragraphs: [`${papers.map((slot) => slots[slot].vi).join("; ")}.`],
      },
      { paragraphs: [words.closing(owner.name)] },
    ],
    recipients: [letterWords.asAddressed, letterWords.file],
    ...signedBy(form, facts.confirmed),
  };
};

/** What stands out; the rest is in the report that comes with the letter. */
const meritLines = ({ achievements, report }: Nomination): string[] => {
  const chief = report?.texts["achievements"] ?? "";
  return chief === "" || chief === achievements
    ? linesOf(achievements)
    : [...linesOf(chief), words.more];
};

/** Who is proposed, with position, unit and province. */
export const nomineeLine = ({
  nomination: { nominee, province },
  owner,
}: Pick<SubmissionFacts, "nomination" | "owner">): string =>
  [nominee.name, nominee.position, nominee.name === owner.name ? undefined : owner.name, province]
    .filter((part) => part !== undefined && part !== "")
    .join(", ");

/** The lines of a text as paragraphs; that there is none, where there is none. */
export const linesOf = (prose: string): string[] => {
  const lines = prose
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  return lines.length > 0 ? lines : [words.none];
};
