import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { RegistryRows, Registry } from "#functions/ports/registry/registry.ts";
import type { SeatChangeContext } from "#functions/ports/registry/seat-log.ts";
import type { Clock } from "#functions/ports/system.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import type { SeatEventFacts } from "#schemas/registry/seat-event-facts.ts";
import { isPendingMerger } from "#schemas/rules/registry/merger.rules.ts";
import { dayBefore, toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { keys } from "../keys.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildProposalWrites } from "../seats/dynamo-seat-changes.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";
import { buildEditedRowWrites } from "./edited-rows.ts";
import { SeatListRow } from "./registry-writes.ts";

/**
 * Creates the registry's methods that merge alliances. A cancelled merger leaves an alliance record that is never in
 * force.
 */
export function createMergerMethods(table: WorkTable, clock: Clock): Pick<Registry, "mergeAlliances" | "cancelMerger"> {
  const write = (
    kind: "merged" | "unmerged",
    { actor, facts, proposal, mails = [], precondition }: SeatChangeContext<SeatEventFacts["merged"]>,
    change: () => Promise<RegistryRows>,
  ) =>
    writeWithSeatLog(
      table,
      async () => {
        const at = clock.now();
        return {
          event: { kind, at, actor, facts },
          writes: [
            ...buildEditedRowWrites(await change()),
            ...buildProposalWrites(proposal),
            ...buildOutboxWrites(mails, at),
          ],
        };
      },
      precondition,
    );
  const loadPredecessors = ({ predecessors }: Organisation) =>
    table.getMany(Organisation, predecessors.map(keys.organisation));

  return {
    mergeAlliances: (mergedAlliance, context) =>
      write("merged", context, async () => {
        const active = (await loadPredecessors(mergedAlliance)).filter(({ until }) => until === undefined);
        if (active.length < mergedAlliance.predecessors.length)
          throw new IllegalMove(
            `A predecessor of alliance ${mergedAlliance.id} is missing, has ended or has already merged`,
          );
        const until = dayBefore(mergedAlliance.from);
        return {
          organisations: [mergedAlliance, ...active.map((predecessor) => ({ ...predecessor, until }))],
        };
      }),
    cancelMerger: (id, context) =>
      write("unmerged", context, async () => {
        const today = toLocalDate(clock.now());
        const mergedAlliance = await table.get(Organisation, keys.organisation(id));
        if (!mergedAlliance || !isPendingMerger(mergedAlliance, today))
          throw new IllegalMove(`Alliance ${id} has no pending merger`);
        const predecessors = await loadPredecessors(mergedAlliance);
        const seats = (await table.get(SeatListRow, keys.organisationSeats(id))) ?? [];
        const until = dayBefore(mergedAlliance.from);
        return {
          organisations: [
            { ...mergedAlliance, predecessors: [], until },
            ...predecessors.map(({ until: _until, ...predecessor }) => predecessor),
          ],
          // End the seats that were assigned in the merged alliance.
          roles: seats
            .filter((seat) => isInForce(seat, today) || seat.from > today)
            .map((seat) => ({ ...seat, until: dayBefore(today) })),
        };
      }),
  };
}
