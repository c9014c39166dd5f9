import { unprintableError } from "#functions/platform/messages/unprintable.messages.ts";
import { type GeneratedSlot, generatedSlots, slots } from "#schemas/catalogue/documents/slots.ts";
import type { LetterDocument } from "#schemas/documents/letter-document.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import type { Actor, NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { meritMessages } from "../achievement-report/merit.messages.ts";
import { hasOnlyMeritLine } from "../achievement-report/merit.rules.ts";
import {
  listAnsweredQuestions,
  getReportAnswers,
  type MissingAnswer,
  findMissingAnswers,
  missingAnswerPath,
} from "../achievement-report/report.rules.ts";
import type { NominationFilesUpdate } from "../documents/files.rules.ts";
import { hasWholeScan } from "../documents/whole-scan.rules.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import { buildAchievementReport, outlineFor } from "./achievement-report.rules.ts";
import { buildSubmissionLetter, type SubmissionDocumentInput } from "./submission-letter.rules.ts";

const hasUpload = (files: readonly DossierFile[], slot: GeneratedSlot): boolean =>
  files.some((file) => file.slot === slot && file.state === "accepted" && !file.removed && !file.confirmed);

/** Checks whether the unit uploaded its own achievement report, which replaces the questionnaire. */
export const hasOwnReport = (files: readonly DossierFile[]): boolean =>
  hasWholeScan(files) || hasUpload(files, "achievement-report");

/** Returns the documents that the head of the unit reads and confirms. */
export function listDocumentsToConfirm(files: readonly DossierFile[]): readonly GeneratedSlot[] {
  if (hasOwnReport(files)) return ["submission-letter"];
  return hasUpload(files, "submission-letter") ? ["achievement-report"] : generatedSlots;
}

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
 * Returns the required fields that the generated documents still lack, and those they cannot print. Beside the unit's
 * own report, the letter needs only the merit line.
 */
export function findMissingReportFields(
  facts: Pick<SubmissionDocumentInput, "nomination" | "owner" | "season">,
  files: readonly DossierFile[],
): readonly MissingAnswer[] {
  const { nomination, season } = facts;
  const { kind, position = "" } = nomination.nominee;
  const [outline, answers] = [outlineFor(facts), getReportAnswers(nomination, season.year)];
  const missingMerit = nomination.achievements === "" ? [meritAnswer] : [];
  return [
    ...(kind === "individual" && position === ""
      ? [{ part: "awards", key: "position", label: positionLabel } as const]
      : []),
    ...(hasOwnReport(files) ? missingMerit : findMissingAnswers(outline, answers)),
    ...[
      ...listAnsweredQuestions(outline, answers).map(
        ({ question: { key, ask }, text }) => ({ part: "text", key, label: ask, text }) as const,
      ),
      { part: "awards", key: "position", label: positionLabel, text: position } as const,
    ].flatMap(labelIfUnprintable),
  ];
}

function labelIfUnprintable({ text, label, ...answer }: MissingAnswer & { readonly text: string }): MissingAnswer[] {
  const [vi, en] = [unprintableError(text, "vi"), unprintableError(text, "en")];
  if (vi === undefined || en === undefined) return [];
  return [{ ...answer, label: { vi: `${label.vi} – ${vi}`, en: `${label.en} – ${en}` } }];
}

const positionLabel = {
  vi: dossierMessages.vi.fields.position,
  en: dossierMessages.en.fields.position,
};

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
  files.flatMap((file) => (file.state === "accepted" && file.confirmed && !file.removed ? [file] : []));

/** Returns the name of the head whose confirmation an edit of the text would cancel. */
export const findConfirmingHead = (files: readonly DossierFile[]): string | undefined =>
  confirmedDocuments(files)[0]?.confirmed?.by;

/**
 * Returns the report and letter slots that have no file. Nothing is generated for a slot with the unit's own upload, or
 * beside a scan of the whole dossier.
 */
export const emptyGeneratedSlots = (files: readonly DossierFile[]): readonly GeneratedSlot[] =>
  generatedSlots.filter(
    (slot) =>
      !hasWholeScan(files) && !files.some((file) => file.slot === slot && file.state === "accepted" && !file.removed),
  );

/**
 * Checks whether a confirmed document has been removed, as happens when the text changes, and must be confirmed again.
 */
export const needsReconfirmation = (files: readonly DossierFile[]): boolean =>
  emptyGeneratedSlots(files).some((slot) =>
    files.some((file) => file.slot === slot && file.state === "accepted" && file.confirmed),
  );

/** Checks whether the latest confirmation request to the unit's head bounced. */
export const hasHeadMailBounced = (events: readonly Pick<NominationEvent, "facts" | "kind">[]): boolean =>
  events.findLast(
    ({ kind, facts }) => kind === "report-asked" || (kind === "mail-bounced" && facts.kind === "report-asked"),
  )?.kind === "mail-bounced";

/** Extends an update so that it removes the confirmed documents, which no longer match the dossier's text. */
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
