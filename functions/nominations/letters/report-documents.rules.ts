import { submissionLetterTemplates } from "../../../schemas/catalogue/documents/letter-templates.ts";
import { getReportOutline } from "../../../schemas/catalogue/documents/outlines.ts";
import {
  type GeneratedSlot,
  generatedSlots,
  slots,
} from "../../../schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile } from "../../../schemas/files/dossier.ts";
import type { Actor, NominationEvent } from "../../../schemas/nominations/event.ts";
import type { LetterDocument, LetterSection } from "../../../schemas/documents/letter-document.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { isProvincial } from "../../../schemas/rules/provincial.rules.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import {
  listAnsweredQuestions,
  getReportAnswers,
  formatFigureChange,
  type MissingAnswer,
  findMissingAnswers,
  missingAnswerPath,
} from "../achievement-report/report.rules.ts";
import { formatFigure } from "../../platform/pure/number-input.ts";
import { parseReportedFigures } from "../achievement-report/reported-figures.rules.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import { meritMessages } from "../achievement-report/merit.messages.ts";
import { hasOnlyMeritLine } from "../achievement-report/merit.rules.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { formatGrantPhrase } from "./grant.rules.ts";
import { letterMessages } from "./letter.messages.ts";
import {
  toLetterParagraphs,
  formatNomineeLine,
  buildSignatureFields,
  buildSubmissionLetter,
  type SubmissionDocumentInput,
} from "./submission-letter.rules.ts";
import type { NominationFilesUpdate } from "../documents/files.rules.ts";
import { sumScoreColumn } from "../scores/scores.rules.ts";
import { unprintableError } from "../../platform/messages/unprintable.messages.ts";

const messages = letterMessages.report;

const outlineFor = ({ nomination, owner }: Pick<SubmissionDocumentInput, "nomination" | "owner">) =>
  getReportOutline(nomination.award, nomination.nominee.kind, owner.kind);

/** Checks whether the unit uploaded its own achievement report, which replaces the questionnaire. */
export const hasOwnReport = (files: readonly DossierFile[]): boolean =>
  files.some(
    (file) =>
      file.slot === "achievement-report" &&
      file.state === "accepted" &&
      !file.removed &&
      !file.confirmed,
  );

/** Returns the documents that the head of the unit reads and confirms. */
export const listDocumentsToConfirm = (files: readonly DossierFile[]): readonly GeneratedSlot[] =>
  hasOwnReport(files) ? ["submission-letter"] : generatedSlots;

/** Returns where an officer continues who wants the report or the letter generated. */
export function generationPath(nomination: Nomination, files: readonly DossierFile[]): string {
  const { id, head, achievements } = nomination;
  if (head) return routes.nominationReport(id);
  if (hasOwnReport(files))
    return achievements === "" ? missingAnswerPath(id, meritAnswer) : routes.nominationReport(id);
  return hasOnlyMeritLine(nomination) ? routes.nominationDetails(id) : routes.nominationReport(id);
}

const meritAnswer: MissingAnswer = {
  part: "merit",
  key: "merit",
  label: { vi: meritMessages.vi.ask, en: meritMessages.en.ask },
};

/**
 * Returns the required fields that the generated documents still lack, and those they cannot print.
 * Beside the unit's own report, the letter needs only the merit line.
 */
export const findMissingReportFields = (
  facts: Pick<SubmissionDocumentInput, "nomination" | "owner" | "season">,
  files: readonly DossierFile[],
): readonly MissingAnswer[] => {
  const { nomination, season } = facts;
  const { kind, position = "" } = nomination.nominee;
  const [outline, answers] = [outlineFor(facts), getReportAnswers(nomination, season.year)];
  return [
    ...(kind === "individual" && position === ""
      ? [{ part: "awards", key: "position", label: positionLabel } as const]
      : []),
    ...(hasOwnReport(files)
      ? nomination.achievements === ""
        ? [meritAnswer]
        : []
      : findMissingAnswers(outline, answers)),
    ...[
      ...listAnsweredQuestions(outline, answers).map(
        ({ question: { key, ask }, text }) => ({ part: "text", key, label: ask, text }) as const,
      ),
      { part: "awards", key: "position", label: positionLabel, text: position } as const,
    ].flatMap(labelIfUnprintable),
  ];
};

const labelIfUnprintable = ({
  text,
  label,
  ...answer
}: MissingAnswer & { readonly text: string }): MissingAnswer[] => {
  const [vi, en] = [unprintableError(text, "vi"), unprintableError(text, "en")];
  if (vi === undefined || en === undefined) return [];
  return [{ ...answer, label: { vi: `${label.vi} – ${vi}`, en: `${label.en} – ${en}` } }];
};

const positionLabel = {
  vi: dossierMessages.vi.fields.position,
  en: dossierMessages.en.fields.position,
};

/**
 * Builds the achievement report: the nominee, the answers under their headings, figures,
 * self-scores and earlier awards.
 */
export const buildAchievementReport = (facts: SubmissionDocumentInput): LetterDocument => {
  const { nomination, season, owner } = facts;
  const outline = outlineFor(facts);
  const answers = getReportAnswers(nomination, season.year);
  const figures = figureRows(facts);
  const parts: readonly LetterSection[] = [
    { heading: messages.nominee, paragraphs: [formatNomineeLine(facts)] },
    ...listAnsweredQuestions(outline, answers).map(({ question, text }) => ({
      heading: question.heading,
      paragraphs: toLetterParagraphs(text),
    })),
    ...(figures.length > 0
      ? [
          {
            heading: messages.figures,
            paragraphs: [],
            table: { columns: messages.columns(season.year), rows: figures },
          },
        ]
      : []),
    ...selfScoreSection(nomination),
    { heading: messages.earlier, paragraphs: toLetterParagraphs(nomination.earlierAwards) },
  ];
  const form = submissionLetterTemplates[owner.kind];
  return {
    mode: facts.mode ?? "configured",
    issuer: [owner.name.toLocaleUpperCase("vi")],
    place: nomination.province,
    kind: messages.kind,
    subject: messages.subject(
      formatGrantPhrase(
        { award: nomination.award, year: season.year, day: facts.day },
        season.kind,
      ),
    ),
    bases: [],
    parts: parts.map((part, index) => ({
      ...part,
      heading: `${index + 1}. ${part.heading ?? ""}`,
    })),
    recipients: [letterMessages.file],
    ...buildSignatureFields({ ...form, code: form.code.replace("TTr", "BC") }, facts.confirmed),
  };
};

/** Builds the section with the unit's self-scores, once every criterion has points. */
const selfScoreSection = (nomination: Nomination): readonly LetterSection[] => {
  const lines = nomination.scoreSheet?.lines ?? [];
  const total = sumScoreColumn(lines, "self");
  if (total === undefined) return [];
  const maxPoints = lines.reduce((sum, { criterion }) => sum + criterion.most, 0);
  return [
    {
      heading: messages.points(isProvincial(nomination)),
      paragraphs: [messages.total(total, maxPoints)],
      table: {
        columns: [...messages.pointColumns],
        rows: lines.map(({ criterion, self }) => [
          criterion.name,
          self.reached || "–",
          String(criterion.most),
          String(self.points),
        ]),
      },
    },
  ];
};

export const figureRows = (facts: SubmissionDocumentInput): string[][] =>
  parseReportedFigures(
    outlineFor(facts),
    getReportAnswers(facts.nomination, facts.season.year).figures,
  ).flatMap(({ figure, now, before, change }) =>
    now === undefined
      ? []
      : [
          [
            `${figure.label.vi} (${figure.unit.vi})`,
            before === undefined ? "–" : formatFigure(before, "vi"),
            formatFigure(now, "vi"),
            formatFigureChange({ change }) || "–",
          ],
        ],
  );

/** Builds the achievement report and the submission letter, keyed by slot. */
export const buildSubmissionDocuments = (
  facts: SubmissionDocumentInput,
): Readonly<Record<GeneratedSlot, LetterDocument>> => ({
  "achievement-report": buildAchievementReport(facts),
  "submission-letter": buildSubmissionLetter(facts),
});

/** Hashes the content of the report and letter. A confirmation applies to this hash. */
export const hashReportContent = (
  { award, nominee, achievements, earlierAwards, scoreSheet }: Nomination,
  sha256: (text: string) => string,
): string =>
  sha256(
    canonicalJson([
      award,
      nominee.name,
      nominee.position ?? "",
      achievements,
      earlierAwards,
      ...(scoreSheet?.lines ?? []).map(({ criterion, self }) => [criterion, self]),
    ]),
  );

/** Returns a dossier's current generated documents, which the unit's head has confirmed. */
export const confirmedDocuments = (files: readonly DossierFile[]): readonly AcceptedFile[] =>
  files.flatMap((file) =>
    file.state === "accepted" && file.confirmed && !file.removed ? [file] : [],
  );

/** Returns the name of the head whose confirmation an edit of the text would cancel. */
export const findConfirmingHead = (files: readonly DossierFile[]): string | undefined =>
  confirmedDocuments(files)[0]?.confirmed?.by;

/**
 * Returns the report and letter slots that have no file. Nothing is generated for a slot with the
 * unit's own upload.
 */
export const emptyGeneratedSlots = (files: readonly DossierFile[]): readonly GeneratedSlot[] =>
  generatedSlots.filter(
    (slot) =>
      !files.some((file) => file.slot === slot && file.state === "accepted" && !file.removed),
  );

/**
 * Checks whether a confirmed document has been removed, as happens when the text changes, and must
 * be confirmed again.
 */
export const needsReconfirmation = (files: readonly DossierFile[]): boolean =>
  emptyGeneratedSlots(files).some((slot) =>
    files.some((file) => file.slot === slot && file.state === "accepted" && file.confirmed),
  );

/** Checks whether the latest confirmation request to the unit's head bounced. */
export const hasHeadMailBounced = (
  events: readonly Pick<NominationEvent, "facts" | "kind">[],
): boolean =>
  events.findLast(
    ({ kind, facts }) =>
      kind === "report-asked" || (kind === "mail-bounced" && facts["kind"] === "report-asked"),
  )?.kind === "mail-bounced";

/**
 * Extends an update so that it removes the confirmed documents, which no longer match the dossier's
 * text.
 */
export const removeConfirmedDocuments = (
  changed: Omit<NominationFilesUpdate, "files">,
  documents: readonly AcceptedFile[],
  { actor, at }: { readonly actor: Actor; readonly at: Instant },
): NominationFilesUpdate => ({
  after: changed.after,
  files: documents.map((file) => ({ ...file, removed: true })),
  events: [
    ...documents.map(({ id, slot, name }) => ({
      kind: "file-removed" as const,
      at,
      actor,
      facts: { slot, name, file: id },
    })),
    ...changed.events,
  ],
});

export const generatedFileName = (slot: GeneratedSlot): string => `${slots[slot].vi}.pdf`;
