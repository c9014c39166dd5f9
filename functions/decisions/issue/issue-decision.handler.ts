import * as providers from "#functions/adapters/providers.ts";
import { tryWriteAuditCheckpoint } from "#functions/platform/audit-checkpoint.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import { retentionSeconds } from "#schemas/catalogue/retention.ts";
import type { DecisionApproval } from "#schemas/decision-approval.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { RestoreFileInput, RestoreFileOutput } from "#schemas/runtime/restore-file.ts";
import {
  CertificateRequestInput,
  CertificateRequestOutput,
  IssueDecisionInput,
  IssueDecisionOutput,
} from "#schemas/runtime/steps.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { archiveDependencies, type ArchiveDeps, readSignedFile } from "../archive/archived-decisions.ts";
import { decisionArchiveFolder } from "../archive/signed-file.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { findCurrentUpload } from "../external/signing.rules.ts";
import { writeFileReceipt } from "../keys/file-receipts.ts";
import { digestAuditChains, loadFrozenAwardees, recordDecisionEvent } from "../record/listed-nominations.ts";
import { loadWithLostAmendments } from "../restored/lost-amendments.ts";
import { restoreFile, restoreFileDependencies } from "../restored/restore-file.ts";
import { signerActor } from "../sign/signer.rules.ts";
import { archiveFile } from "./archive-file.ts";
import { indexDecision } from "./index-decision.ts";
import { numberDecision, type NumberingDeps } from "./number-decision.ts";

const dependencies = [
  ...archiveDependencies,
  providers.checkpoints,
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.hasOwnSeal,
  providers.issued,
  providers.mode,
  providers.numbers,
  providers.pendingHeads,
  providers.nominations,
  providers.drawSealedDecision,
  providers.publicUrl,
  providers.registry,
  providers.sealCheck,
  providers.sessions,
  providers.sign,
  providers.signedCopies,
];

type IssueDeps = DepsFrom<typeof dependencies>;
type DecisionToIssue = NumberedDecision & { readonly approval: DecisionApproval };

/**
 * Numbers, renders, signs and archives an approved decision. Each part is idempotent: the audit digest is fixed before
 * numbering, number and date are assigned once, and the first archived file wins. If an awardee is frozen before
 * numbering, the decision is cancelled instead.
 */
export async function issueDecision(deps: IssueDeps, { decisionId }: IssueDecisionInput): Promise<IssueDecisionOutput> {
  const numbered = await retryOnConflict(() => assignNumberUnlessFrozen(deps, decisionId));
  if (numbered === "held") return {};

  const { number, date, approval } = numbered;
  if (number === undefined || date === undefined || !approval)
    throw new IllegalMove(`Decision ${decisionId} has no number, date or approval`);
  if (!numbered.file) await issueFile(deps, { ...numbered, number, date, approval });

  await tryWriteAuditCheckpoint(deps);
  return { number: formatDecisionNumber(number) };
}

/**
 * Numbers a signed decision, or cancels it and returns `held` if an awardee is frozen. A concurrent freeze takes effect
 * strictly before or after the numbering.
 */
async function assignNumberUnlessFrozen(
  deps: NumberingDeps & Pick<Deps, "clock" | "hasher" | "nominations">,
  id: Id,
): Promise<Decision | "held"> {
  const decision = await deps.decisions.find(id);
  if (!decision) throw new NotFound(id);
  if (decision.cancelled?.why === "frozen") return "held";
  if (decision.state === "signing") throw new IllegalMove(`Decision ${id} has no confirmed copy`);

  // A confirmed paper may have been sent out, so only a revocation can undo it.
  const mayCancel = decision.number === undefined && !decision.external;
  if (mayCancel && (await loadFrozenAwardees(deps, decision)).length > 0) {
    await cancelAsFrozen(deps, decision);
    return "held";
  }

  const { approval } = decision;
  if (!approval) throw new IllegalMove(`Decision ${id} is not signed`);
  const digested = await ensureChainDigest(deps, decision, approval);
  return numberDecision(deps, digested, toLocalDate(approval.at));
}

/** Cancels the decision. The signature covers the whole list, so the remaining awardees need a new draft. */
async function cancelAsFrozen(
  { decisions, clock }: Pick<Deps, "clock" | "decisions">,
  decision: Decision,
): Promise<void> {
  const cancelled = { at: clock.now(), why: "frozen", by: { kind: "system" } } as const;
  await decisions.save({ ...decision, state: "cancelled", cancelled, resumed: true });
}

/**
 * Stores the audit chain digest that the document will embed, unless already set, and marks the workflow as resumed.
 */
async function ensureChainDigest(
  deps: Pick<Deps, "clock" | "decisions" | "hasher" | "nominations">,
  decision: Decision,
  { at }: DecisionApproval,
): Promise<Decision> {
  if (decision.chainHead !== undefined) return decision;

  // Must precede the digest: an event written later with the same timestamp would change it.
  await recordSignedEvents(deps, decision);

  const ids = decision.awardees.map(({ nominationId }) => nominationId);
  const chainHead = await digestAuditChains(deps, ids, at);
  return deps.decisions.save({ ...decision, resumed: true, chainHead });
}

/**
 * Adds a `signed` event to each open nomination. The nominations of an amendment are closed and get their event on
 * publication.
 */
async function recordSignedEvents(deps: Pick<Deps, "clock" | "nominations">, decision: Decision): Promise<void> {
  const event = { kind: "signed", actor: signerActor(decision), facts: { decision: decision.id } } as const;
  await mapInBatches(decision.awardees, ({ nominationId }) =>
    recordDecisionEvent(deps, nominationId, event, (nomination) =>
      nomination.state === "closed" ? undefined : nomination,
    ),
  );
}

/** Puts the signed PDF in the archive and the index. The decision is saved last, so a retry repeats every part. */
async function issueFile(deps: IssueDeps, decision: DecisionToIssue): Promise<void> {
  const { id, number, date, signedCopy } = decision;
  const numberInYear = { number, year: yearOf(date) };
  if (!(await deps.numbers.claim(numberInYear, id)))
    throw new IllegalMove(`Number ${number} of ${numberInYear.year} belongs to another decision than ${id}`);

  const retainUntil = addSeconds(deps.clock.now(), retentionSeconds);
  const archived = await findArchivedFile(deps, decision);
  const { bytes, paper } = archived ?? (await createFile(deps, decision, retainUntil));

  await writeFileReceipt(deps, bytes);
  const file = await archiveFile(deps, decision, bytes, retainUntil);
  await indexDecision(deps, numberInYear, (signedCopy ?? file).sha256, decision);

  const current = archived ? await loadWithLostAmendments(deps, decision) : decision;
  await deps.decisions.save({ ...current, state: "issued", file, signedMode: paper.mode });
}

/** Finds the file of an earlier attempt, or from before a restore. */
async function findArchivedFile(deps: ArchiveDeps, { id, number, date }: NumberedDecision) {
  const files = await deps.archive.listByPrefix(decisionArchiveFolder(number, yearOf(date)));
  const own = files.find(({ key }) => key.endsWith(`/${id}.pdf`));
  return own && readSignedFile(deps, own);
}

/** Draws and signs the PDF. If the office has signed the decision elsewhere, the PDF is an unsealed record copy. */
async function createFile(deps: IssueDeps, decision: DecisionToIssue, retainUntil: Instant) {
  const { number, approval } = decision;
  const mode = await findIssueMode(deps, decision);
  const isRecordCopy = mode === "external";
  if (isRecordCopy) await lockSignedCopy(deps, decision, retainUntil);

  const paper = await composeDecision(deps, decision, { signer: approval, day: toLocalDate(approval.at), mode });
  const unsigned = await deps.drawDecision(paper);

  const purpose = isRecordCopy ? "Bản lưu của" : "Ban hành";
  const reason = `${purpose} Quyết định số ${formatDecisionNumber(number)}, đã được phê duyệt lúc ${approval.at}`;
  const bytes = await deps.sign({ bytes: unsigned, at: deps.clock.now(), reason, isRecordCopy });
  return { paper, bytes };
}

/**
 * A number cannot be given back, so a decision that was numbered under the sample seal ends as the sample that its
 * signer approved, even if the office signs by now. With an own seal it may have been approved as real, and must wait.
 */
async function findIssueMode(deps: IssueDeps, { signedCopy }: Decision): Promise<IssueDeps["mode"]> {
  if (signedCopy) return "external";
  return deps.mode === "external" && !(await deps.hasOwnSeal()) ? "mock" : deps.mode;
}

async function lockSignedCopy(
  { signedCopies }: Pick<Deps, "signedCopies">,
  { id, external, signedCopy }: Decision,
  retainUntil: Instant,
): Promise<void> {
  const upload = findCurrentUpload(external);
  if (!upload || !signedCopy)
    throw new IllegalMove(`Decision ${id} has no signed copy: finish it in the seal mode that numbered it`);
  await signedCopies.lock(upload, signedCopy.sha256, retainUntil);
}

/** Only this function may sign with the decisions' key, so it also signs the request for its certificate. */
const requestCertificate = inject([providers.requestCertificate], async (deps, input: CertificateRequestInput) => ({
  certificateRequest: await deps.requestCertificate(input.requestCertificateFor),
}));

export const handler = step({
  name: "issue-decision",
  input: IssueDecisionInput.or(CertificateRequestInput).or(RestoreFileInput),
  output: CertificateRequestOutput.or(RestoreFileOutput).or(IssueDecisionOutput),
  run: async (input) => {
    if ("decisionId" in input) return inject(dependencies, issueDecision)(input);
    // No other function may write to the archive.
    if ("restoreFile" in input) return inject(restoreFileDependencies, restoreFile)(input);
    return requestCertificate(input);
  },
});
