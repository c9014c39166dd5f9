import type { ListedWork, Work } from "#functions/who-may-act/asked/task.rules.ts";
import { findBatchId } from "#schemas/earlier-awards/earlier-award.rules.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import { type Escalation, maxEscalationsPerType } from "#schemas/work/escalation.ts";
import { listWork } from "../kinds.rules.ts";
import { loadObjectionWork } from "./load-blocked-work.ts";
import { loadDossiers, type KnownRecords } from "./load-dossiers.ts";
import { maxRows } from "./query-lists.ts";
import { findAppointmentWork } from "./unassignable-work.ts";
import type { WorkDeps } from "./work-deps.ts";

/** Loads the records that the sweep's escalations point to, and lists their work as it is now. */
export async function loadEscalatedWork(
  deps: WorkDeps,
  escalations: readonly Escalation[],
  known: KnownRecords,
): Promise<ListedWork[]> {
  const lists = [...Map.groupBy(escalations, ({ type }) => type).values()];
  const pending = lists.flatMap((list) => {
    const ordered = alternateKinds(list);
    const cutKinds = new Set(ordered.slice(maxEscalationsPerType).map(({ kind }) => kind));
    return ordered
      .slice(0, maxEscalationsPerType)
      .map(async (escalation) =>
        markEscalated(await loadAssignedWork(deps, escalation, known), escalation, cutKinds.has(escalation.kind)),
      );
  });
  return (await Promise.all(pending)).flat();
}

/** Puts each kind's first before any kind's second, so that much work of one kind cannot hide another. */
function alternateKinds(escalations: readonly Escalation[]): Escalation[] {
  const lists = [...Map.groupBy(escalations, ({ kind }) => kind).values()];
  const ranked = lists.flatMap((list) => list.map((escalation, rank) => ({ escalation, rank })));
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ escalation }) => escalation);
}

/** An escalation says nothing about its record's other work. */
function markEscalated(work: readonly Work[], { kind, to }: Escalation, hasMore: boolean): ListedWork[] {
  return work.map((one) => (kind === undefined || one.kind === kind ? { ...one, hasMore, escalatedTo: to } : one));
}

/** Work that nobody may do gives way to the appointment of somebody who may. */
async function loadAssignedWork(deps: WorkDeps, escalation: Escalation, known: KnownRecords): Promise<Work[]> {
  const work = await loadWork(deps, escalation, known);
  if (escalation.unassignableAt === undefined) return work;
  return Promise.all(work.map(async (one) => (await findAppointmentWork(deps, one)) ?? one));
}

async function loadWork(
  deps: WorkDeps,
  { type, id, unitId = "", unassignableAt: allianceId }: Escalation,
  known: KnownRecords,
): Promise<Work[]> {
  const { decisions, nominations, registry, taskSources } = deps;
  const now = deps.clock.now();
  switch (type) {
    case "dossier": {
      const dossiers = await loadDossiers(deps, await nominations.findMany([id]), known);
      return dossiers.flatMap((dossier) => listWork(type, dossier, now));
    }
    case "decision": {
      const decision = await decisions.find(id);
      return decision ? listWork(type, { decision }, now) : [];
    }
    case "replacement": {
      const [decision, progress] = await Promise.all([decisions.find(id), decisions.findReplacement(id)]);
      return decision ? listWork(type, { decision, progress }, now) : [];
    }
    case "objection": {
      // The oldest escalate first. The page's own list of objections leads to the rest.
      const { items } = await taskSources.listOpenObjections();
      const open = items.filter(({ nominationId }) => nominationId === id);
      return loadObjectionWork(deps, open);
    }
    case "join": {
      const unit = await registry.findOrganisation(id);
      const requester =
        unit?.joining && allianceId !== undefined ? await registry.findPerson(unit.joining.personId) : undefined;
      return unit ? listWork(type, { unit, allianceId, requester }, now) : [];
    }
    case "earlierAward": {
      const [entry, unit] = await Promise.all([
        taskSources.findEarlierAward(unitId, id),
        registry.findOrganisation(unitId),
      ]);
      if (!entry || !unit) return [];
      const batchId = entry.state === "waiting" ? undefined : findBatchId(entry);
      const record = batchId === undefined ? { entry, unit } : await findNextOfBatch(deps, batchId, unit.province);
      return record ? listWork(type, { ...record, allianceId }, now) : [];
    }
  }
}

/** One name at a time stands for a list, so the escalation passes to the name that waits now. */
async function findNextOfBatch(deps: WorkDeps, batchId: string, province: string) {
  const waiting = await deps.taskSources.listWaitingAwards([province, nationalProvince], maxRows.earlierAwards);
  const entry = waiting.items.find((one) => findBatchId(one) === batchId);
  const unit = entry && (await deps.registry.findOrganisation(entry.organisationId));
  return entry && unit && { entry, unit };
}
