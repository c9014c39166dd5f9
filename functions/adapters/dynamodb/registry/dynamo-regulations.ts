import { VoteRegulation } from "../../../../schemas/vote-regulation.ts";
import { dayOf } from "../../../../schemas/values/dates.ts";
import { IllegalMove } from "../../../platform/pure/errors.ts";
import { standsAgainst } from "../../../../schemas/rules/regulation-conflicts.rules.ts";
import type { Registry } from "../../../ports/registry.ts";
import type { Clock } from "../../../ports/system.ts";
import { keys } from "../keys.ts";
import { mailWrites } from "../kept-mail.ts";
import type { WorkTable } from "../work-table.ts";
import { proposalWrite } from "./dynamo-seat-changes.ts";
import { writeLogged } from "./dynamo-seat-log.ts";

/** Regulations that were entered by hand. A withdrawn one stays, marked, until its number is entered again. */
export const dynamoRegulations = (
  table: WorkTable,
  clock: Clock,
): Pick<Registry, "regulate" | "regulations"> => {
  const regulations = async () => {
    const all = await table.all(VoteRegulation, { partition: keys.regulation("").PK });
    return all.filter(({ withdrawn }) => !withdrawn);
  };
  return {
    regulations,
    regulate: (regulation, { actor, facts, proposal, mails = [], precondition }) =>
      writeLogged(
        table,
        async () => {
          const at = clock.now();
          const standing = await regulations();
          const known = standing.find(({ id }) => id === regulation.id);
          const refused = regulation.withdrawn
            ? known === undefined || known.from <= dayOf(at)
            : standsAgainst(regulation, standing) !== undefined;
          if (refused) throw new IllegalMove("the regulations say otherwise");
          return {
            event: { kind: regulation.withdrawn ? "withdrawn" : "regulated", at, actor, facts },
            writes: [
              { put: { ...keys.regulation(regulation.id), ...regulation } },
              ...(proposal ? [proposalWrite(proposal)] : []),
              ...mailWrites(mails, at),
            ],
          };
        },
        precondition,
      ),
  };
};
