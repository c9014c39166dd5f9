import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Participant } from "#schemas/nominations/event.ts";
import type { Id } from "#schemas/primitives.ts";
import { listParticipants } from "#schemas/rules/history-summary.rules.ts";

/** Loads who wrote or approved each nomination. Only an older one, which has no summary, costs a query of its history. */
export async function loadParticipants(
  { nominations }: Pick<Deps, "nominations">,
  nominationIds: readonly Id[],
): Promise<ReadonlyMap<Id, readonly Participant[]>> {
  const found = await nominations.findMany(nominationIds);
  const entries = await mapInBatches(
    found,
    async ({ id, participants }) => [id, participants ?? listParticipants(await nominations.listEvents(id))] as const,
  );
  return new Map(entries);
}
