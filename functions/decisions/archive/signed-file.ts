import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AmendmentSummary, type Decision, IssuedDocument } from "#schemas/decision.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import type { DecisionNumber, Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDecisionNumber, yearOf, toNumberKey } from "#schemas/rules/decisions/decision-number.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { type ArchiveDeps, loadLegacyFiles, readSignedFile, type SignedFile } from "./archived-decisions.ts";
import { compareOldestFirst, selectLaterAmendments } from "./legal-status.rules.ts";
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
  const files = await readFolder(deps, { number, year });
  const file = await findNumberedFile(deps, { number, year }, files, decision);
  if (!file) return undefined;

  const unread = { file, paper: undefined, amendedBy: [], contradictions: [] };
  const paper = await attachSignedRecord(deps, file, decision);
  if (!paper) return unread;

  const amendedBy = await loadSignedAmendments(deps, paper.record.decisionId, files, decision);
  const isDataFormat1 = !file.paper.record;
  if (isDataFormat1 && (await hasUnlistedLegacyAmendment(deps, paper, amendedBy))) return unread;

  const contradictions = decision ? listContradictions(decision, file, paper, amendedBy) : [];
  return { file, paper, amendedBy, contradictions };
}

/** Lists what later amendments did to an amendment's awardees. Their copies are in the original's folder. */
export async function loadLaterAmendments(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  paper: SignedDocument,
): Promise<AmendmentSummary[]> {
  const { amends } = paper.record;
  const own = amendmentFromSignedDocument(paper);
  if (!amends || !own) return [];

  const [files, original] = await Promise.all([
    readFolder(deps, { number: amends.number, year: yearOf(amends.date) }),
    deps.decisions.find(amends.decisionId),
  ]);
  return selectLaterAmendments(own, await loadSignedAmendments(deps, amends.decisionId, files, original));
}

/** Reads the signed files that bear a number. Its folder also holds their amendments. */
export async function loadNumberedFiles(deps: ArchiveDeps, { number, year }: NumberInYear): Promise<SignedFile[]> {
  const files = await readFolder(deps, { number, year });
  return files.filter(({ paper }) => paper.number === number && yearOf(paper.date) === year);
}

export async function readFolder(deps: ArchiveDeps, { number, year }: NumberInYear): Promise<SignedFile[]> {
  const folder = await deps.archive.listByPrefix(decisionArchiveFolder(number, year));
  return (await mapInBatches(folder, (each) => readSignedFile(deps, each))).filter((file) => file !== undefined);
}

/** Looks in the number's folder, then at the file that the table names, then among the files of data format 1. */
async function findNumberedFile(
  deps: ArchiveDeps,
  { number, year }: { readonly number: DecisionNumber; readonly year: number },
  folderFiles: readonly SignedFile[],
  decision: Decision | undefined,
): Promise<SignedFile | undefined> {
  const hasNumber = ({ paper }: SignedFile) => paper.number === number && yearOf(paper.date) === year;
  const matches = folderFiles.filter(hasNumber);
  // If two files have the same number, neither can be trusted.
  if (matches.length > 1) return undefined;
  if (matches.length === 1) return matches[0];

  const recorded = decision?.file && (await readSignedFile(deps, decision.file));
  if (recorded && hasNumber(recorded)) return recorded;
  return (await loadLegacyFiles(deps, year)).find(hasNumber);
}

/** Lists the amendments of a decision that a signed file proves, oldest first. */
async function loadSignedAmendments(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  decisionId: Id,
  folderFiles: readonly SignedFile[],
  decision: Decision | undefined,
): Promise<AmendmentSummary[]> {
  const documents = folderFiles.flatMap(({ paper: { record, ...content } }) =>
    record?.amends?.decisionId === decisionId ? { ...content, record } : [],
  );
  const notInFolder = (decision?.amendedBy ?? []).filter(
    ({ by }) => !documents.some(({ record }) => record.decisionId === by),
  );
  const legacy = await mapInBatches(notInFolder, (amendment) => loadLegacyAmendment(deps, decisionId, amendment));

  const inFolder = documents.flatMap((document) => amendmentFromSignedDocument(document) ?? []);
  return [...inFolder, ...legacy.flat()].sort(compareOldestFirst);
}

function listContradictions(
  decision: Decision,
  file: SignedFile,
  paper: SignedDocument,
  amendedBy: readonly AmendmentSummary[],
): VerifiedDecision["contradictions"] {
  const ofFile =
    decision.file && decision.file.sha256 !== file.sha256
      ? [{ what: "SHA-256 of the file", recorded: decision.file.sha256, found: file.sha256 }]
      : [];
  const ofAmendments = (decision.amendedBy ?? []).flatMap((recorded) => {
    const found = amendedBy.find(({ by }) => by === recorded.by);
    return canonicalJson(found) === canonicalJson(recorded) ? [] : [{ what: "what was amended", recorded, found }];
  });
  return [...findSignedMismatches(decision, paper), ...ofFile, ...ofAmendments];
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
  decisionId: Id,
  { by }: AmendmentSummary,
): Promise<AmendmentSummary[]> {
  const amending = await deps.decisions.find(by);
  const file = amending?.file && (await readSignedFile(deps, amending.file));
  const paper = file && (await attachSignedRecord(deps, file, amending));
  const mark = paper?.record.amends?.decisionId === decisionId && amendmentFromSignedDocument(paper);
  return mark ? [mark] : [];
}

/**
 * A signed document with its record. A file of data format 1 embeds no record, so the document is composed again from
 * the stored one. If the text is identical, the signature vouches for that record.
 */
async function attachSignedRecord(
  deps: Pick<Deps, "registry" | "sessions">,
  { paper }: SignedFile,
  decision: Decision | undefined,
): Promise<SignedDocument | undefined> {
  const { record, ...content } = paper;
  if (record) return { ...content, record };

  const recomposed = decision && (await recomposeDocument(deps, decision, paper));
  const { record: recomposedRecord, ...text } = recomposed ?? {};
  if (!recomposedRecord) return undefined;
  const isIdentical = canonicalJson(IssuedDocument.safeParse(text).data) === canonicalJson(content);
  if (!isIdentical) return undefined;

  // The text shows no unit ids, so the signature does not vouch for them.
  const awardees = recomposedRecord.awardees.map(({ organisationId: _id, ...line }) => line);
  return { ...content, record: { ...recomposedRecord, awardees } };
}

/** Composes the stored decision with the date, seal mode and site address of its signed file. */
async function recomposeDocument(
  { registry, sessions }: Pick<Deps, "registry" | "sessions">,
  decision: Decision,
  { number, date, mode, verifyUrl }: SignedFile["paper"],
) {
  const { approval } = decision;
  if (!approval) return undefined;

  const path = routes.verifyDecision(number, yearOf(date));
  const publicUrl = (verifyUrl ?? "").slice(0, -path.length);
  try {
    return await composeDecision({ registry, sessions, publicUrl }, decision, { signer: approval, day: date, mode });
  } catch (error) {
    // A record that names a missing season cannot be compared. Other errors, such as an outage, must propagate.
    if (error instanceof NotFound) return undefined;
    throw error;
  }
}
