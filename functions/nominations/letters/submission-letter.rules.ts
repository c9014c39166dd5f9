import { getAward, isPaperAward } from "#schemas/catalogue/awards.ts";
import { submissionLetterTemplates } from "#schemas/catalogue/documents/letter-templates.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { LetterDocument } from "#schemas/documents/letter-document.ts";
import type { DocumentConfirmation } from "#schemas/files/dossier.ts";
import type { LegalRegister } from "#schemas/law/legal-register.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { type WordedUnit, wordNominee } from "#schemas/rules/wording/nominee-wording.rules.ts";
import { wordProvincialLine } from "#schemas/rules/wording/provincial-line.rules.ts";
import { withIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import { toLocalDate, formatOfficialDateTime } from "#schemas/values/dates.ts";
import { standardLegalBases, stateLegalBases } from "./bases.rules.ts";
import { formatGrantPhrase } from "./grant.rules.ts";
import { letterMessages } from "./letter.messages.ts";

/** A head's confirmation, and how the head was identified. Neither way is a signature. */
export type PrintedConfirmation = DocumentConfirmation & {
  readonly through: "mailed-link" | "session";
};

/** The data from which a cooperative's submission letter and achievement report are built. */
export type SubmissionDocumentInput = {
  readonly nomination: Nomination;
  readonly season: Pick<Season, "kind" | "name" | "year">;
  readonly owner: Pick<Organisation, "id" | "joining"> & WordedUnit;
  /** The unit that is printed with the nominee. Defaults to the owner. */
  readonly nomineeUnit?: WordedUnit;
  /** Name of the appraising alliance. */
  readonly alliance: string;
  /** Set if the owner is a provincial alliance: the code of its own papers. */
  readonly issuerCode?: string | undefined;
  /** The letter cites the regulations in force on this day. */
  readonly day: LocalDate;
  /** Defaults to the catalogue. */
  readonly register?: LegalRegister;
  /** The head's confirmation. Without it, the signature is left blank. */
  readonly confirmed?: PrintedConfirmation | undefined;
  /** Set for the copy that is signed by hand, and not for the preview of one that the head confirms. */
  readonly isSignedByHand?: true;
};

const messages = letterMessages.submission;

/**
 * Builds the number, date and signature block of a cooperative's document: blank for signing by hand, or showing the
 * head's confirmation.
 */
export const buildSignatureFields = (
  { code, title }: (typeof submissionLetterTemplates)[Organisation["kind"]],
  confirmed: PrintedConfirmation | undefined,
): Pick<LetterDocument, "code" | "date" | "number" | "signature"> =>
  confirmed === undefined
    ? { number: null, code, date: null, signature: { title, hint: messages.hint, name: "" } }
    : {
        number: null,
        date: toLocalDate(confirmed.at),
        signature: {
          title,
          name: confirmed.by,
          hint: letterMessages.confirmed[confirmed.through](formatOfficialDateTime(confirmed.at), confirmed.email),
        },
      };

/** Returns the code and signatory's title of the owner's letter. */
export function getLetterTemplate({ owner, issuerCode }: SubmissionDocumentInput) {
  const { code, title } = submissionLetterTemplates[owner.kind];
  return { code: withIssuerCode(code, issuerCode), title };
}

/** Builds the letter with which a cooperative submits a nomination. */
export function buildSubmissionLetter(facts: SubmissionDocumentInput): LetterDocument {
  const { nomination, season, owner, alliance, day } = facts;
  const { award, nominee } = nomination;
  const form = getLetterTemplate(facts);
  const to = owner.id === nomination.allianceId ? nameSuperior(nomination) : alliance;
  const grant = formatGrantPhrase({ award, year: season.year, day }, season.kind);
  const attachments = getAward(award).required.filter((slot) => slot !== "submission-letter");
  return {
    issuer: [owner.name.toLocaleUpperCase("vi")],
    place: nomination.province,
    kind: messages.kind,
    subject: messages.subject(grant),
    address: letterMessages.address(to),
    bases: (goesToCommittee(nomination) ? stateLegalBases : standardLegalBases)(day, facts.register),
    parts: [
      { paragraphs: [messages.opening(owner.name, to, grant, wordNominee(nominee, owner).name)] },
      { heading: messages.nominee, paragraphs: [formatNomineeLine(facts)] },
      { heading: messages.merits, paragraphs: meritLines(nomination) },
      { heading: messages.earlier, paragraphs: toLetterParagraphs(nomination.earlierAwards) },
      {
        heading: messages.papers,
        paragraphs: [`${attachments.map((slot) => slots[slot].vi).join("; ")}.`],
      },
      { paragraphs: [messages.closing(owner.name)] },
    ],
    recipients: [letterMessages.asAddressed, letterMessages.file],
    ...buildSignatureFields(form, facts.confirmed),
    // The unit writes in the number, from its own register of outgoing documents.
    code: form.code,
  };
}

const goesToCommittee = (nomination: Nomination): boolean =>
  isProvincial(nomination) && !isPaperAward(nomination.award);

/** Names the body to which an alliance submits its own nomination. */
const nameSuperior = (nomination: Nomination): string =>
  goesToCommittee(nomination) ? messages.committee(nomination.province) : messages.national;

/** Returns the main achievements only; the rest are in the attached report. */
function meritLines({ achievements, report }: Nomination): string[] {
  const mainAchievements = report?.texts["achievements"] ?? "";
  return mainAchievements === "" || mainAchievements === achievements
    ? toLetterParagraphs(achievements)
    : [...toLetterParagraphs(mainAchievements), messages.more];
}

/** Formats the nominee's name, position, unit and address as one line. */
export function formatNomineeLine(facts: NomineeInput): string {
  const { name, about } = wordNomineeLine(facts);
  return [name, about].filter(Boolean).join(", ");
}

type NomineeInput = Pick<SubmissionDocumentInput, "alliance" | "nomination" | "nomineeUnit" | "owner">;

export function wordNomineeLine({ nomination, owner, nomineeUnit = owner, alliance }: NomineeInput) {
  const { allianceId, nominee, province } = nomination;
  return wordProvincialLine(nominee, nomineeUnit, { id: allianceId, name: alliance, province });
}

/** Splits a text into paragraphs for a letter, or returns the Vietnamese for "none" if it is empty. */
export function toLetterParagraphs(prose: string): string[] {
  const lines = prose
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  return lines.length > 0 ? lines : [messages.none];
}
