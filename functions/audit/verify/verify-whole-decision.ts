import type { ArchiveDeps } from "#functions/decisions/archive/archived-decisions.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { digestAuditChains } from "#functions/decisions/record/listed-nominations.ts";
import { fingerprintDraft } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { checkAmendments } from "../checks/check-amendments.rules.ts";
import { checkDecision } from "../checks/check-decision.rules.ts";
import type { NominationRecord } from "../checks/check-nominations.rules.ts";
import { checkArchivedPdf, type InspectedPdf } from "../checks/check-pdf.rules.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead, tryReadFile, loadNominationRecords } from "./read-records.ts";
import { verifyRowsOfDecision } from "./verify-award-rows.ts";
import { verifyNominations } from "./verify-nominations.ts";
import { verifyNumberSeries } from "./verify-numbers.ts";
import { verifySeatOfSigner, verifyLateAwardRefusals } from "./verify-seats.ts";
import { verifyAgainstSignedFile } from "./verify-signed.ts";

/** Verifies a decision and everything it is based on: PDF, number, awardees, audit chains, dossiers and ballots. */
export async function verifyWholeDecision(
  deps: Pick<
    Deps,
    | "archive"
    | "ballotBoxes"
    | "ballotKeys"
    | "ballotEncryptor"
    | "participationLog"
    | "checkpoints"
    | "decisions"
    | "earlierAwards"
    | "hasher"
    | "files"
    | "nominations"
    | "extractDecisionData"
    | "receipts"
    | "readSignature"
    | "registry"
    | "seatChanges"
    | "sessions"
    | "numbers"
    | "signedCopies"
    | "signingKey"
    | "checkSignedCopy"
    | "submissions"
  >,
  decision: Decision,
): Promise<readonly VerificationCheck[]> {
  const ids = decision.awardees.map(({ nominationId }) => nominationId);
  const { sessionId, approval, openedAt } = decision;
  const sessionIds = sessionId === undefined ? [] : [sessionId];
  const underlying = await verifyNominations(deps, ids, sessionIds, [decision]);
  const session = underlying.sessions.find(({ id }) => id === sessionId);

  // Chosen nominees who are not awardees must have been withdrawn, refused or blocked, so load their chains too.
  const { records: otherRecords } = await loadNominationRecords(deps, session ? listOtherChosenIds(session, ids) : []);

  const decisionCheck = checkDecision({
    decision,
    session,
    records: [...underlying.records, ...otherRecords],
    chains: await digestLoadedChains(deps, underlying.records, ids, approval?.at ?? openedAt),
  });

  return [
    decisionCheck,
    ...(await verifyLateAwardRefusals(deps, otherRecords)),
    ...(await verifySeatOfSigner(deps, decision)),
    ...(await verifyDraft(deps, decision)),
    ...(await verifyArchivedPdf(deps, decision)),
    ...(await verifyAgainstSignedFile(deps, decision)),
    ...(await verifyRowsOfDecision(deps, decision)),
    ...(await verifyNumberSeries(deps, decision)),
    ...(await verifyAmendments(deps, decision)),
    ...underlying.checks,
  ];
}

function listOtherChosenIds(session: Session, awardeeIds: readonly Id[]): Id[] {
  return finalResults(session)
    .filter(({ nominationId, outcome }) => outcome === "chosen" && !awardeeIds.includes(nominationId))
    .map(({ nominationId }) => nominationId);
}

/** Computes the digest from the events that were verified, without reading them again. */
function digestLoadedChains(
  { hasher }: Pick<Deps, "hasher">,
  records: readonly NominationRecord[],
  ids: readonly Id[],
  until: Instant,
): Promise<string> {
  const listEvents = (id: Id) =>
    Promise.resolve([...(records.find(({ nomination }) => nomination.id === id)?.events ?? [])]);
  return digestAuditChains({ nominations: { listEvents }, hasher }, ids, until);
}

/** Rebuilds the draft from the records and compares its hash with that of the draft the signer approved. */
async function verifyDraft(
  deps: Pick<Deps, "hasher" | "registry" | "sessions">,
  decision: Decision,
): Promise<readonly VerificationCheck[]> {
  const { approval } = decision;
  if (!approval) return [];
  const { name, at, link, draft } = approval;
  const checked = `Approval: ${name} at ${at}, through the link emailed to ${link.email}; the approved draft rebuilt from the records.`;
  const result = await tryRead("the draft", async () => {
    const composition = { signer: approval, day: toLocalDate(at), mode: "draft" } as const;
    // A draft contains no verification URL.
    const document = await composeDecision({ ...deps, publicUrl: "" }, decision, composition);
    return fingerprintDraft(document, deps.hasher).digest;
  });
  const differences =
    result.outcome === "read"
      ? listDifferences([{ what: "SHA-256 of the draft", recorded: draft, found: result.found }])
      : [result.why];
  return [{ checked, differences }];
}

async function verifyArchivedPdf(deps: ArchiveDeps, decision: Decision): Promise<readonly VerificationCheck[]> {
  const { file, state } = decision;
  if (!file) {
    const expectsPdf = state === "issued" || state === "published";
    return [
      {
        checked: `Archived PDF: the decision is ${state}.`,
        differences: expectsPdf ? ["the record refers to no PDF"] : [],
      },
    ];
  }
  const result = await tryReadFile("the archived PDF", () => deps.archive.read(file));
  if (result.outcome === "corrupt") return [{ checked: "Archived PDF.", differences: [result.why] }];
  return checkArchivedPdf(decision, await inspectPdf(deps, result.found), await deps.signingKey());
}

async function inspectPdf({ readSignature, receipts }: ArchiveDeps, bytes: Uint8Array): Promise<InspectedPdf> {
  const receipt = await receipts.find((await readSignature(bytes, {})).digest);
  const { signer, ...found } = await readSignature(bytes, receipt?.roots);
  return {
    ...found,
    size: bytes.length,
    signedBy: signer?.publicKey,
    hasReceipt: receipt !== undefined,
  };
}

/**
 * Verifies that a decision is consistent with those it amends or is amended by, and that their PDFs are the issued
 * ones. A forged record would have no PDF with the system's signature.
 */
async function verifyAmendments(
  deps: ArchiveDeps & Pick<Deps, "decisions" | "hasher" | "registry" | "sessions">,
  decision: Decision,
): Promise<readonly VerificationCheck[]> {
  const result = await tryRead("a related decision", () => loadRelatedDecisions(deps, decision));
  if (result.outcome === "corrupt") return [{ checked: "Amendments.", differences: [result.why] }];
  const others = result.found;
  const referencedIds = referencedDecisionIds(decision);
  const related = others.filter(
    ({ id, amends, state }) =>
      referencedIds.includes(id) || (amends?.decisionId === decision.id && state === "published"),
  );

  const relatedChecks = await mapInBatches(related, async (other) =>
    [...(await verifyArchivedPdf(deps, other)), ...(await verifyDraft(deps, other))].map((check) =>
      prefixWithDecision(other, check),
    ),
  );
  return [checkAmendments({ decision, others }), ...relatedChecks.flat()];
}

/** Loads the decisions that amend `decision` and those it refers to, in any season. */
async function loadRelatedDecisions({ decisions }: Pick<Deps, "decisions">, decision: Decision): Promise<Decision[]> {
  const ofSeason = await decisions.listSummaries(decision.seasonId);
  const amending = ofSeason.filter(({ amends }) => amends?.decisionId === decision.id);
  const ids = new Set([...amending.map(({ id }) => id), ...referencedDecisionIds(decision)]);
  ids.delete(decision.id);
  const found = await mapInBatches([...ids], decisions.find);
  return found.filter((item) => item !== undefined);
}

const referencedDecisionIds = ({ amends, amendedBy = [] }: Decision): string[] => [
  ...(amends ? [amends.decisionId] : []),
  ...amendedBy.map(({ by }) => by),
];

function prefixWithDecision({ id, number }: Decision, { checked, differences }: VerificationCheck): VerificationCheck {
  const name = number === undefined ? id : formatDecisionNumber(number);
  return {
    checked: `${name}: ${checked}`,
    differences: differences.map((difference) => `${name}: ${difference}`),
  };
}
