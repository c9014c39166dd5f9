import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { EventKind, NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { isSummaryTrue } from "#schemas/rules/history-summary.rules.ts";
import { findChainBreak } from "#schemas/values/audit-chain.ts";
import { withCount } from "#schemas/values/plural.ts";
import { listDifferences } from "./differences.rules.ts";

/** Recomputes the hash of every dossier version and compares it with the stored record and the audit chain. */
export function checkDossiers(
  records: readonly NominationRecord[],
  sha256: (text: string) => string,
): VerificationCheck {
  const versions = records.reduce((sum, { dossiers }) => sum + dossiers.length, 0);
  return {
    checked: `${withCount(versions, "submitted dossier")}: each hash recomputed from the text and the recorded file digests, and compared with the audit chain.`,
    differences: records.flatMap((record) => diffDossiers(record, sha256)),
  };
}

function diffDossiers(record: NominationRecord, sha256: (text: string) => string): string[] {
  const { nomination, dossiers } = record;
  const name = formatNominationLabel(nomination);
  return [
    ...dossiers.flatMap((dossier) => diffDossierVersion(record, dossier, sha256)),
    ...listDifferences([
      { what: `${name}: dossiers`, recorded: nomination.dossierVersion, found: dossiers.length },
      {
        what: `${name}: hash of the dossier`,
        recorded: nomination.dossierHash,
        found: dossiers.at(-1)?.hash,
      },
    ]),
  ];
}

function diffDossierVersion(
  { nomination, events, files }: NominationRecord,
  dossier: DossierVersion,
  sha256: (text: string) => string,
): string[] {
  const name = `${formatNominationLabel(nomination)}, dossier ${dossier.number}`;
  const dossierFiles = dossier.fileIds.flatMap((id) => files.find((file) => file.id === id) ?? []);
  const accepted = dossierFiles.filter((file): file is AcceptedFile => file.state === "accepted");
  const submitted = events.find(
    ({ kind, facts }) => (kind === "submitted" || kind === "resubmitted") && facts.version === String(dossier.number),
  );
  return listDifferences([
    { what: `${name}: files`, recorded: dossier.fileIds.length, found: accepted.length },
    {
      what: `${name}: hash`,
      recorded: dossier.hash,
      found: hashDossier({ ...dossier, files: accepted }, sha256),
    },
    { what: `${name}: hash in the chain`, recorded: dossier.hash, found: submitted?.facts.hash },
  ]);
}

/** A nomination with everything needed to audit it: events, dossier versions, files and stage records. */
export type NominationRecord = {
  readonly nomination: Nomination;
  readonly events: readonly NominationEvent[];
  /** All dossier versions that could be found. */
  readonly dossiers: readonly DossierVersion[];
  readonly files: readonly DossierFile[];
  readonly stages: readonly StageRecord[];
};

export const formatNominationLabel = ({ id, nominee }: Pick<Nomination, "id" | "nominee">): string =>
  `${nominee.name} (${id})`;

export const isWithdrawnOrLapsed = (events: readonly NominationEvent[]): boolean =>
  events.some(({ kind }) => kind === "withdrawn" || kind === "lapsed");

/** Recomputes the hash chain of each nomination's audit events and compares its head with the nomination record. */
export function checkAuditChains(
  records: readonly NominationRecord[],
  sha256: (text: string) => string,
): VerificationCheck {
  const events = records.reduce((sum, record) => sum + record.events.length, 0);
  return {
    checked: `Audit chains of ${withCount(records.length, "nomination")}: ${withCount(events, "event")}, each hash recomputed from the previous one, up to the head stored on the nomination.`,
    differences: records.flatMap((record) => diffAuditChain(record, sha256)),
  };
}

function diffAuditChain({ nomination, events }: NominationRecord, sha256: (text: string) => string): string[] {
  const name = formatNominationLabel(nomination);
  const broken = findChainBreak(events, sha256);
  // Later amendments are recorded with other event kinds.
  const decisionEvent = events.findLast(({ kind, facts }) => decisionEventKinds.has(kind) && "decision" in facts);
  const decided = events.findLast(({ kind }) => kind === "decided")?.facts;
  return [
    ...(broken === undefined ? [] : [`${name}: the chain breaks at event ${broken}`]),
    ...(events.every(({ nominationId }) => nominationId === nomination.id)
      ? []
      : [`${name}: an event belongs to another nomination`]),
    ...(isSummaryTrue(nomination, events) ? [] : [`${name}: its summary differs from its events`]),
    ...listDifferences([
      { what: `${name}: events`, recorded: nomination.eventCount, found: events.length },
      {
        what: `${name}: end of the chain`,
        recorded: nomination.chainHead,
        found: lastHash(events),
      },
      {
        what: `${name}: decision`,
        recorded: nomination.decisionId,
        found: decisionEvent?.facts.decision,
      },
      {
        what: `${name}: number of its decision`,
        recorded: nomination.decisionNumber,
        found: decided?.number,
      },
    ]),
  ];
}

/** The events that attach a nomination to a decision. */
const decisionEventKinds: ReadonlySet<EventKind> = new Set(["decision-drafted", "decided"]);

const lastHash = (events: NominationRecord["events"]) => events.at(-1)?.hash;
