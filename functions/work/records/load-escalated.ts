import type { ListedWork, Work } from "#functions/who-may-act/asked/task.rules.ts";
import { findBatchId } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { Escalation } from "#schemas/work/escalation.ts";
import { listWork } from "../kinds.rules.ts";
import { loadObjectionWork } from "./load-blocked-work.ts";
import { loadDossiers, type KnownRecords } from "./load-dossiers.ts";
import { maxRows } from "./query-lists.ts";
import { findAppointmentWork } from "./unassignable-work.ts";
import type { WorkDeps } from "./work-deps.ts";

/** How many escalations of one type a page loads. The sweep stores one more, to show the cut. */
export const maxEscalationsPerType = 8;

/** Loads the records that the sweep's escalations point to, and lists their work as it is now. */
export async function loadEscalatedWork(
  deps: WorkDeps,
  escalations: readonly Escalation[],
  known: KnownRecords,
): Promise<ListedWork[]> {
  const lists = [...Map.groupBy(escalations, ({ type }) => type).values()];
  const pending = lists.flatMap((list) =>
    list.slice(0, maxEscalationsPerType).map(async (escalation) => {
      const loaded = await loadWork(deps, escalation, known);
      const work =
        escalation.unassignableAt === undefined
          ? loaded
          : await Promise.all(loaded.map(async (one) => (await findAppointmentWork(deps, one)) ?? one));
      const hasMore = list.length > maxEscalationsPerType;
      return work.map((one) => ({ ...one, hasMore, escalatedTo: escalation.to }));
    }),
  );
  return (await Promise.all(pending)).flat();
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
      const batchId = entry?.state === "waiting" ? undefined : entry && findBatchId(entry);
      const record = batchId === undefined ? entry && unit && { entry, unit } : await findNextOfBatch(deps, batchId);
      return record ? listWork(type, { ...record, allianceId }, now) : [];
    }
  }
}

/** One name at a time stands for a list, so the escalation passes to the name that waits now. */
async function findNextOfBatch({ registry, taskSources }: WorkDeps, batchId: string) {
  // The same query as in `queryLists`, so that the request cache can answer it.
  const waiting = await taskSources.listEarlierAwards("waiting", maxRows.earlierAwards + 1);
  const entry = waiting.find((one) => findBatchId(one) === batchId);
  const unit = entry && (await registry.findOrganisation(entry.organisationId));
  return entry && unit && { entry, unit };
}
