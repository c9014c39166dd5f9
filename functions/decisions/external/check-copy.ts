import * as providers from "#functions/adapters/providers.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { Altered } from "#functions/platform/pure/errors.ts";
import type { StoredFileRef } from "#functions/ports/decisions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type {
  CheckedCopy,
  CopyFinding,
  ExternalSigning,
  Filing,
  RegisterEntry,
} from "#schemas/documents/external-signing.ts";
import type { SignatureProblem } from "#schemas/documents/signature-check.ts";
import { isSigned } from "#schemas/documents/signed-copy-facts.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { listDistinctClaims } from "#schemas/submissions/submission-reference.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { decisionArchiveFolder } from "../archive/signed-file.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { type ChangeSinceApproval, hasOtherTerms, listFileFindings } from "./findings.rules.ts";
import type { CopyProblem } from "./signing.messages.ts";
import { type ExternalDecision, earliestDate, findEmbeddedMismatch } from "./signing.rules.ts";

export const copyCheckDependencies = [
  providers.checkSignedCopy,
  providers.clock,
  // This renderer does not index its files, so nothing is public before the confirmation.
  providers.drawSealedDecision,
  providers.extractDecisionData,
  providers.files,
  providers.issued,
  providers.publicUrl,
  providers.readClaimedDocument,
  providers.registry,
  providers.sessions,
];
type CheckDeps = DepsFrom<typeof copyCheckDependencies>;

export type FiledCopy = {
  readonly decision: ExternalDecision;
  readonly entry: RegisterEntry;
  readonly filing: Filing;
  readonly upload: AcceptedFile;
};

export async function drawUnsealed(
  deps: CheckDeps,
  decision: ExternalDecision,
  entry: RegisterEntry | undefined,
): Promise<Uint8Array> {
  const { approval } = decision;
  const options = { signer: approval, day: toLocalDate(approval.at), mode: "external" } as const;
  return deps.drawDecision(await composeDecision(deps, { ...decision, ...entry }, options));
}

/**
 * Looks in the claims, the table and the archive, because decisions of data formats 1 to 3 have no claim on their
 * number, and a restored table may lack any decision.
 */
export async function isNumberUsed(
  { archive, decisions, numbers }: Pick<Deps, "archive" | "decisions" | "numbers">,
  id: string,
  { number, date }: RegisterEntry,
): Promise<boolean> {
  const year = yearOf(date);
  const [holder = id, numbered, files] = await Promise.all([
    numbers.findHolder({ number, year }),
    decisions.findByNumber(number, year),
    archive.listByPrefix(decisionArchiveFolder(number, year)),
  ]);
  return holder !== id || numbered !== undefined || files.length > 0;
}

/** Lists what is no longer as approved for a paper of that date, whose signer must hold the seat on `seatDays`. */
async function listChangesSinceApproval(
  { registry }: CheckDeps,
  decision: ExternalDecision,
  date: LocalDate,
  seatDays: readonly LocalDate[],
): Promise<ChangeSinceApproval[]> {
  const [changes, regulations, seats] = await Promise.all([
    registry.listLegalChanges(),
    registry.listRegulations(),
    registry.listTermsByPerson(decision.approval.personId),
  ]);

  const own = seats.filter(({ role }) => role === signingSeat.role);
  return [
    ...(seatDays.every((day) => own.some((seat) => isInForce(seat, day))) ? [] : ["former-signer" as const]),
    ...(hasOtherTerms(decision, date, buildLegalRegister(changes), regulations) ? ["other-terms" as const] : []),
  ];
}

/**
 * Says why no new copy to sign may be made. The legal terms are those of the copy's date, or of today if it is blank.
 * The signer must hold the seat today, even if the copy has an earlier date.
 */
export async function findCopyObstacle(
  deps: CheckDeps,
  decision: ExternalDecision,
  entry: RegisterEntry | undefined,
): Promise<ChangeSinceApproval | undefined> {
  const today = toLocalDate(deps.clock.now());
  return (await listChangesSinceApproval(deps, decision, entry?.date ?? today, [today])).at(0);
}

/** Collects every finding about a filed copy, as things stand now. */
export async function loadFindings(
  deps: CheckDeps,
  { decision, entry, filing, upload }: FiledCopy,
): Promise<CheckedCopy> {
  // The approval proves the seat for its own day.
  const seatDays = entry.date > toLocalDate(decision.approval.at) ? [entry.date] : [];
  const [{ kind, findings }, changes, known] = await Promise.all([
    filing.checked ?? checkUpload(deps, decision, entry, upload, filing.at).then(({ checked }) => checked),
    listChangesSinceApproval(deps, decision, entry.date, seatDays),
    deps.issued.findDocument(upload.sha256),
  ]);

  // After a restore, the index may already name this decision.
  const isFiledForAnother =
    known?.kind === "decision" && (known.number !== entry.number || known.year !== yearOf(entry.date));
  const reuse: CopyFinding[] = isFiledForAnother
    ? [{ kind: "filed-before", decision: { number: known.number, year: known.year } }]
    : [];
  return { kind, findings: [...reuse, ...findings, ...changes.map((change) => ({ kind: change }))] };
}

/** Refuses only a PDF that cannot be the signed decision, or was changed after its signing. Anything else is a finding. */
export async function checkUpload(
  deps: CheckDeps,
  decision: ExternalDecision,
  entry: RegisterEntry,
  upload: AcceptedFile,
  at: Instant,
): Promise<
  Pick<Filing, "isIntact" | "signers"> & { readonly checked: CheckedCopy; readonly problem: CopyProblem | undefined }
> {
  const signed = await readStored(deps, upload);
  const isSystemFile = deps.readClaimedDocument(signed) !== undefined;
  const embedded = isSystemFile ? deps.extractDecisionData(signed) : undefined;
  const isBlank = embedded?.number === null;
  const drawn = await loadDrawn(deps, decision, isBlank ? undefined : entry);
  const facts = await deps.checkSignedCopy({ signed, drawn, isBlank });

  const isDownload = !isSigned(facts) && (isSystemFile || facts.pages === "same");
  const findings = listFileFindings(facts, { from: earliestDate(decision), until: toLocalDate(at) });
  const mismatch = isSystemFile ? findEmbeddedMismatch(decision, entry, embedded) : undefined;
  return {
    problem: mismatch ?? facts.problem ?? (isDownload ? "original" : undefined),
    checked: { kind: isSigned(facts) || facts.problem ? "digital" : "scan", findings },
    ...(!facts.problem && { isIntact: true }),
    signers: listDistinctClaims(facts.signers.filter(({ isConfirmed }) => isConfirmed).map(({ claims }) => claims)),
  };
}

/** A copy that an earlier release sent for confirmation may have a problem that was not refused then. */
export async function findWaitingProblem(
  deps: CheckDeps,
  { filing, upload }: Pick<FiledCopy, "filing" | "upload">,
): Promise<SignatureProblem | undefined> {
  if (filing.isIntact) return undefined;
  const signed = await readStored(deps, upload);
  return (await deps.checkSignedCopy({ signed, isBlank: deps.extractDecisionData(signed)?.number === null })).problem;
}

/** Finds an earlier download with the same text as a new one. Another release may have laid it out differently. */
export async function findSameDownload(
  deps: CheckDeps,
  { external: { drawn, blank } }: ExternalDecision,
  bytes: Uint8Array,
): Promise<ExternalSigning["drawn"]> {
  const text = canonicalJson(deps.extractDecisionData(bytes));
  for (const stored of [drawn, blank].filter((file) => file !== undefined)) {
    const file = await deps.files.download(stored.key, stored.versionId);
    if (typeof file === "object" && canonicalJson(deps.extractDecisionData(file.bytes)) === text) return stored;
  }
  return undefined;
}

/** Prefers the stored download, because the layout, a unit's address or the site's address may have changed since. */
async function loadDrawn(deps: CheckDeps, decision: ExternalDecision, entry: RegisterEntry | undefined) {
  const { drawn, blank } = decision.external;
  for (const stored of [drawn, blank].filter((file) => file !== undefined)) {
    const bytes = await readStored(deps, stored);
    const { number, date } = deps.extractDecisionData(bytes) ?? {};
    if (number === (entry?.number ?? null) && date === (entry?.date ?? null)) return bytes;
  }
  return drawUnsealed(deps, decision, entry);
}

async function readStored({ files }: Pick<Deps, "files">, { key, versionId }: StoredFileRef) {
  const file = await files.download(key, versionId);
  if (typeof file !== "object") throw new Altered(key);
  return file.bytes;
}
