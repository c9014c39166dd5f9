import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { Clock } from "#functions/ports/system.ts";
import { findRegulationConflict } from "#schemas/rules/votes/regulation-conflicts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { keys } from "../keys.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildProposalWrites } from "../seats/dynamo-seat-changes.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";

/**
 * Creates the registry's methods for manually entered voting regulations. A withdrawn regulation stays in the table,
 * flagged, until its number is entered again.
 */
export function createRegulationMethods(
  table: WorkTable,
  clock: Clock,
): Pick<Registry, "saveRegulation" | "listRegulations"> {
  const listRegulations = async () => {
    const rows = await table.queryAll(VoteRegulation, { partition: keys.regulation("").PK });
    return rows.filter(({ withdrawn }) => !withdrawn);
  };
  return {
    listRegulations,
    saveRegulation: (regulation, { actor, facts, proposal, mails = [], precondition }) =>
      writeWithSeatLog(
        table,
        async () => {
          const at = clock.now();
          const current = await listRegulations();
          const existing = current.find(({ id }) => id === regulation.id);
          const isRejected = regulation.withdrawn
            ? existing === undefined || existing.from <= toLocalDate(at)
            : findRegulationConflict(regulation, current) !== undefined;
          if (isRejected)
            throw new IllegalMove(`Regulation ${regulation.id} conflicts with another one or cannot be withdrawn`);
          return {
            event: { kind: regulation.withdrawn ? "withdrawn" : "regulated", at, actor, facts },
            writes: [
              { put: { ...keys.regulation(regulation.id), ...regulation } },
              ...buildProposalWrites(proposal),
              ...buildOutboxWrites(mails, at),
            ],
          };
        },
        precondition,
      ),
  };
}
