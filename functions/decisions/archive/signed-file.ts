import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AmendmentSummary, type Decision, IssuedDocument } from "#schemas/decision.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import {
  formatDecisionNumber,
  yearOf,
  compareDecisionNumbers,
  toNumberKey,
} from "#schemas/rules/decisions/decision-number.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { type ArchiveDeps, loadLegacyFiles, readSignedFile, type SignedFile } from "./archived-decisions.ts";
import { findSignedMismatches, amendmentFromSignedDocument, type SignedDocument } from "./signed-record.rules.ts";

/** Dependencies for reading an archived decision file and verifying its signature. */
export type SignedFileDeps = ArchiveDeps & Pick<Deps, "registry" | "sessions">;

/** Returns the archive folder that holds a decision's file and copies of its amendments, such as `2022/000005`. */
export const decisionArchiveFolder = (number: DecisionNumber, year: number): string => `${year}/${toNumberKey(number)}`;

/** A decision as its signed files describe it, with any contradictions in the database. */
export type VerifiedDecision = {
  readonly file: SignedFile;
  /** Undefined for a file of data format 1 whose text the stored record does not reproduce. */
  readonly paper: SignedDocument | undefined;
  /** Later amendments, each backed by its own signed file. */
  readonly amendedBy: readonly AmendmentSummary[];
  /** Facts on which the database and the signed files disagree. */
  readonly contradictions: ReturnType<typeof findSignedMismatches>;
};

/**
 * Reads a decision from the archive folder of its number, without trusting the table. Data format 1 stored files
 * elsewhere, so those are the fallback. Undefined unless exactly one signed file has the number.
 */
export async function loadVerifiedDecision(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  number: DecisionNumber,
  year: number,
  decision: Decision | undefined,
): Promise<VerifiedDecision | undefined> {
  const candidates = await mapInBatches(await deps.archive.listByPrefix(decisionArchiveFolder(number, year)), (each) =>
    readSignedFile(deps, each),
  );
  const files = candidates.filter((file) => file !== undefined);
  const hasNumber = ({ paper }: SignedFile) => paper.number === number && yearOf(paper.date) === year;
  const readRecordedFile = async () => decision?.file && (await readSignedFile(deps, decision.file));
  const [match, ...duplicates] = files.filter(hasNumber);
  const recorded = match ?? (await readRecordedFile());
  const file = recorded && hasNumber(recorded) ? recorded : (await loadLegacyFiles(deps, year)).find(hasNumber);
  // If two files have the same number, neither can be trusted.
  if (!file || duplicates.length > 0) return undefined;
  const paper = await attachSignedRecord(deps, file, decision);
  if (!paper) return { file, paper, amendedBy: [], contradictions: [] };
  const amendmentDocuments = files.flatMap(({ paper: { record, ...content } }) =>
    record?.amends?.decisionId === paper.record.decisionId ? { ...content, record } : [],
  );
  const legacyMarks = await mapInBatches(
    (decision?.amendedBy ?? []).filter(({ by }) => !amendmentDocuments.some(({ record }) => record.decisionId === by)),
    (amendment) => loadLegacyAmendment(deps, paper, amendment),
  );
  const amendedBy = [
    ...amendmentDocuments.flatMap((a) => amendmentFromSignedDocument(a) ?? []),
    ...legacyMarks.flat(),
  ].sort((a, b) => (a.date === b.date ? compareDecisionNumbers(a.number, b.number) : a.date < b.date ? -1 : 1));
  if (!file.paper.record && (await hasUnlistedLegacyAmendment(deps, paper, amendedBy)))
    return { file, paper: undefined, amendedBy: [], contradictions: [] };
  return {
    file,
    paper,
    amendedBy,
    contradictions: [
      ...(decision ? findSignedMismatches(decision, paper) : []),
      ...(decision?.file && decision.file.sha256 !== file.sha256
        ? [{ what: "SHA-256 of the file", recorded: decision.file.sha256, found: file.sha256 }]
        : []),
      ...(decision?.amendedBy ?? []).flatMap((recorded) => {
        const found = amendedBy.find(({ by }) => by === recorded.by);
        return canonicalJson(found) === canonicalJson(recorded) ? [] : [{ what: "what was amended", recorded, found }];
      }),
    ],
  };
}

/** Whether a file of data format 1 cites the decision in its subject, as only an amendment does. */
async function hasUnlistedLegacyAmendment(
  deps: ArchiveDeps,
  { number, date }: SignedDocument,
  amendedBy: readonly AmendmentSummary[],
): Promise<boolean> {
  const citation = `số ${formatDecisionNumber(number)} ${formatOfficialDate(date)}`;
  return (await loadLegacyFiles(deps)).some(
    ({ paper }) =>
      paper.subject.includes(citation) &&
      !amendedBy.some((listed) => listed.number === paper.number && listed.date === paper.date),
  );
}

/** Reads an amendment from its own file. Data format 1 stored no copy in the amended decision's folder. */
async function loadLegacyAmendment(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  { record }: SignedDocument,
  { by }: AmendmentSummary,
): Promise<AmendmentSummary[]> {
  const amending = await deps.decisions.find(by);
  const file = amending?.file && (await readSignedFile(deps, amending.file));
  const paper = file && (await attachSignedRecord(deps, file, amending));
  const mark = paper?.record.amends?.decisionId === record.decisionId && amendmentFromSignedDocument(paper);
  return mark ? [mark] : [];
}

/**
 * A signed document with its record. A file of data format 1 embeds no record, so the document is composed again from
 * the stored one. If the text is identical, the signature vouches for that record.
 */
async function attachSignedRecord(
  { registry, sessions }: Pick<Deps, "registry" | "sessions">,
  { paper }: SignedFile,
  decision: Decision | undefined,
): Promise<SignedDocument | undefined> {
  const { record, ...content } = paper;
  if (record) return { ...content, record };
  const { approval } = decision ?? {};
  if (!decision || !approval) return undefined;
  const path = routes.verifyDecision(content.number, yearOf(content.date));
  const publicUrl = (content.verifyUrl ?? "").slice(0, -path.length);
  const recomposed = await composeDecision({ registry, sessions, publicUrl }, decision, {
    signer: approval,
    day: content.date,
    mode: content.mode,
  }).catch((error: unknown) => {
    // A record that names a missing season cannot be compared. Other errors, such as an outage, must propagate.
    if (error instanceof NotFound) return undefined;
    throw error;
  });
  const { record: recomposedRecord, ...text } = recomposed ?? {};
  const isIdentical = canonicalJson(IssuedDocument.safeParse(text).data) === canonicalJson(content);
  if (!recomposedRecord || !isIdentical) return undefined;
  // The text shows no unit ids, so the signature does not vouch for them.
  const awardees = recomposedRecord.awardees.map(({ organisationId: _id, ...line }) => line);
  return { ...content, record: { ...recomposedRecord, awardees } };
}
