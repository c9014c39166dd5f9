import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision } from "#schemas/decision.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { FormerName } from "#schemas/nominations/former-name.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { listFormerNames } from "#schemas/rules/decisions/issued-award.rules.ts";
import { holdsLoggedAnswer } from "#schemas/rules/former-names.rules.ts";
import { formatNominationLabel, type NominationRecord } from "../checks/check-nominations.rules.ts";
import { tryRead } from "./read-records.ts";

type AnswerDeps = Pick<Deps, "decisions" | "earlierAwards" | "registry">;

/** The former names that each record of an award holds, by the record's kind. */
type Copies = Readonly<Record<string, readonly FormerName[] | undefined>>;

/**
 * Compares the answers on former names, which no hash covers, with their last events. An answer that came with its
 * correction has no event. Returns no check if none has one.
 */
export async function verifyNameAnswers(
  deps: AnswerDeps,
  records: readonly NominationRecord[],
): Promise<VerificationCheck[]> {
  const answered = records.filter(({ events }) => events.some(({ kind }) => kind === "name-answered"));
  if (answered.length === 0) return [];

  const differences = await mapInBatches(answered, async (record) => {
    const label = formatNominationLabel(record.nomination);
    const read = await tryRead(`${label}: former names`, () => listAlteredRecords(deps, record));
    if (read.outcome === "corrupt") return [read.why];
    return read.found.map((kind) => `${label}: an answer on a former name in ${kind} differs from the history`);
  });
  return [{ checked: "Answers on former names, compared with their last events.", differences: differences.flat() }];
}

async function listAlteredRecords(deps: AnswerDeps, { nomination, events }: NominationRecord): Promise<string[]> {
  const { decisionId } = nomination;
  const decision = decisionId === undefined ? undefined : await deps.decisions.find(decisionId);

  const altered = new Set<string>();
  for (const { facts } of selectLastAnswers(events, decision)) {
    const copies = await loadCopies(deps, nomination, decision, facts.entry);
    for (const [kind, formerNames] of Object.entries(copies))
      if (!holdsLoggedAnswer(formerNames, facts)) altered.add(kind);
  }
  return [...altered];
}

/** A correction back to a former name ends its answer. Replacing that name again brings a new one. */
function selectLastAnswers(events: readonly NominationEvent[], decision: Decision | undefined): NominationEvent[] {
  const last = new Map<string | undefined, NominationEvent>();
  for (const event of events) {
    const { kind, facts, nominationId } = event;
    if (kind === "name-answered") last.set(facts.formerName, event);
    if (kind === "answer-corrected") last.delete(facts.name);
    if (kind === "amended") {
      const { changes = [] } = decision?.amendedBy?.find(({ by }) => by === facts.decision) ?? {};
      last.delete(changes.find((change) => change.nominationId === nominationId && change.part === "name")?.to);
    }
  }
  return [...last.values()];
}

/** `entryId` is set if a province's paper gave the award. */
async function loadCopies(
  { earlierAwards, registry }: AnswerDeps,
  { id, nominee, formerNames }: Nomination,
  decision: Decision | undefined,
  entryId: string | undefined,
): Promise<Copies> {
  if (entryId !== undefined)
    return { "the dossier": formerNames, "the entry": (await earlierAwards.find(entryId))?.formerNames };

  const awardee = decision?.awardees.find(({ nominationId }) => nominationId === id);
  const row = (await registry.listPastAwards(nominee.organisationId)).find(({ dossier }) => dossier?.id === id);
  return {
    "the dossier": formerNames,
    "the decision": decision && awardee && listFormerNames(decision, awardee),
    // The check of the award rows reports a missing one.
    ...(row && { "the award's row": row.formerNames }),
  };
}
