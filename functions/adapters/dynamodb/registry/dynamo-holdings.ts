import { Person, PersonRole } from "../../../../schemas/registry.ts";
import { IllegalMove } from "../../../platform/pure/errors.ts";
import { decides, writeSeats } from "../../../../schemas/rules/seat-log.rules.ts";
import type { Registry } from "../../../ports/registry.ts";
import type { SeatWord } from "../../../ports/seat-log.ts";
import type { Clock } from "../../../ports/system.ts";
import { keys } from "../keys.ts";
import { mailWrites } from "../kept-mail.ts";
import type { WorkTable } from "../work-table.ts";
import { proposalWrite } from "./dynamo-seat-changes.ts";
import { writeLogged } from "./dynamo-seat-log.ts";
import { keyOfRole, personWrite, seatWrites } from "./registry-writes.ts";

/** How somebody's holding of a seat ends: passed on to the next, or with nobody to follow. */
export const dynamoHoldings = (
  table: WorkTable,
  clock: Clock,
): Pick<Registry, "endSeat" | "handOver"> => {
  const person = (id: string) => table.get(Person, keys.person(id));

  return {
    handOver: (from, to, successor, { actor, facts, proposal, mails, precondition } = bySystem) =>
      writeLogged(
        table,
        async () => {
          const stored = await table.get(PersonRole, keys.seat(from, from.from, from.personId));
          if (stored?.until !== undefined && stored.until < to.from)
            throw new IllegalMove("passed on");
          const before = decides(to.role) ? await person(from.personId) : undefined;
          const seats = before && [
            { ...from, email: before.email },
            { ...to, email: successor.email },
          ];
          return {
            event: {
              kind: "passed",
              at: clock.now(),
              actor,
              facts: { ...facts, ...(seats && { seats: writeSeats(seats) }) },
            },
            writes: [
              ...seatWrites(from),
              ...seatWrites(to),
              personWrite(successor),
              ...(proposal ? [proposalWrite(proposal)] : []),
              ...mailWrites(mails ?? [], clock.now()),
            ],
          };
        },
        precondition,
      ),
    endSeat: (held, { actor, facts, proposal, mails = [], precondition }) =>
      writeLogged(
        table,
        async () => {
          const stored = await table.get(PersonRole, keyOfRole(held));
          const { until = "" } = held;
          if (!stored || (stored.until !== undefined && stored.until <= until))
            throw new IllegalMove("ended before");
          const holder = decides(held.role) ? await person(held.personId) : undefined;
          const seats = holder && writeSeats([{ ...held, email: holder.email }]);
          return {
            event: {
              kind: "ended",
              at: clock.now(),
              actor,
              facts: { ...facts, ...(seats !== undefined && { seats }) },
            },
            writes: [
              ...seatWrites(held),
              ...(proposal ? [proposalWrite(proposal)] : []),
              ...mailWrites(mails, clock.now()),
            ],
          };
        },
        precondition,
      ),
  };
};

const bySystem: SeatWord = { actor: { kind: "system" }, facts: {} };
