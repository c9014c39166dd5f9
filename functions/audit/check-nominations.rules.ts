import type { AcceptedFile, DossierFile, DossierVersion } from "../../schemas/dossier.ts";
import type { EventKind, NominationEvent } from "../../schemas/event.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import type { Check } from "../../schemas/verification.ts";
import { brokenAt } from "../../schemas/values/audit-chain.ts";
import { dossierHash } from "../nominations/submit/submission.rules.ts";
import { differing } from "./differing.rules.ts";

/** Seals every dossier version again, and compares the seal with the record and with the chain. */
export const checkDossiers = (
  records: readonly NominationRecord[],
  sha256: (text: string) => string,
): Check => {
  const versions = records.reduce((sum, { dossiers }) => sum + dossiers.length, 0);
  return {
    checked: `${versions} submitted dossiers: each seal made again from its text and the recorded digests of its files, and found in the audit chain.`,
    differences: records.flatMap((record) => wrongIn(record, sha256)),
  };
};

const wrongIn = (record: NominationRecord, sha256: (text: string) => string): string[] => {
  const { nomination, dossiers } = record;
  const name = calledNomination(nomination);
  return [
    ...dossiers.flatMap((dossier) => wrongWith(record, dossier, sha256)),
    ...differing([
      { what: `${name}: dossiers`, recorded: nomination.dossierVersion, found: dossiers.length },
      {
        what: `${name}: seal of the dossier`,
        recorded: nomination.dossierHash,
        found: dossiers.at(-1)?.hash,
      },
    ]),
  ];
};

const wrongWith = (
  { nomination, events, files }: NominationRecord,
  dossier: DossierVersion,
  sha256: (text: string) => string,
): string[] => {
  const name = `${calledNomination(nomination)}, dossier ${dossier.number}`;
  const own = dossier.fileIds.flatMap((id) => files.find((file) => file.id === id) ?? []);
  const accepted = own.filter((file): file is AcceptedFile => file.state === "accepted");
  const submitted = events.find(
    ({ kind, facts }) =>
      (kind === "submitted" || kind === "resubmitted") &&
      facts["version"] === String(dossier.number),
  );
  return differing([
    { what: `${name}: files`, recorded: dossier.fileIds.length, found: accepted.length },
    {
      what: `${name}: seal`,
      recorded: dossier.hash,
      found: dossierHash({ ...dossier, files: accepted }, sha256),
    },
    { what: `${name}: seal in the chain`, recorded: dossier.hash, found: submitted?.facts["hash"] },
  ]);
};

/** A nomination with everything that its proof rests on. */
export type NominationRecord = {
  readonly nomination: Nomination;
  readonly events: readonly NominationEvent[];
  /** Every version that the nomination counts, those that are missing left out. */
  readonly dossiers: readonly DossierVersion[];
  readonly files: readonly DossierFile[];
  readonly stages: readonly StageRecord[];
};

/** How a nomination is called in a report. */
const calledNomination = ({ id, nominee }: Pick<Nomination, "id" | "nominee">): string =>
  `${nominee.name} (${id})`;

/** Whether a chain says that the nomination ended without anybody's judgement. */
export const withdrawn = (events: readonly NominationEvent[]): boolean =>
  events.some(({ kind }) => kind === "withdrawn" || kind === "lapsed");

/** Replays audit chains: each hash made again from the one before it, up to what the record names. */
export const checkChains = (
  records: readonly NominationRecord[],
  sha256: (text: string) => string,
): Check => {
  const events = records.reduce((sum, record) => sum + record.events.length, 0);
  return {
    checked: `Audit chains of ${records.length} nominations: ${events} events, each hash made again from the one before it, up to the end that the nomination names.`,
    differences: records.flatMap((record) => brokenIn(record, sha256)),
  };
};

const brokenIn = (
  { nomination, events }: NominationRecord,
  sha256: (text: string) => string,
): string[] => {
  const name = calledNomination(nomination);
  const broken = brokenAt(events, sha256);
  // Those that amend it later are named by other events.
  const named = events.findLast(({ kind, facts }) => bindings.has(kind) && "decision" in facts);
  const decided = events.findLast(({ kind }) => kind === "decided")?.facts;
  return [
    ...(broken === undefined ? [] : [`${name}: the chain breaks at event ${broken}`]),
    ...(events.every(({ nominationId }) => nominationId === nomination.id)
      ? []
      : [`${name}: an event belongs to another nomination`]),
    ...differing([
      { what: `${name}: events`, recorded: nomination.eventCount, found: events.length },
      {
        what: `${name}: end of the chain`,
        recorded: nomination.chainHead,
        found: lastHash(events),
      },
      {
        what: `${name}: decision`,
        recorded: nomination.decisionId,
        found: named?.facts["decision"],
      },
      {
        what: `${name}: number of its decision`,
        recorded: nomination.decisionNumber,
        found: decided?.["number"],
      },
    ]),
  ];
};

/** The events by which a nomination comes into a decision. */
const bindings: ReadonlySet<EventKind> = new Set(["decision-drafted", "decided"]);

const lastHash = (events: NominationRecord["events"]) => events.at(-1)?.hash;
