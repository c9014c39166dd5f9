import { Organisation } from "../../../../schemas/registry.ts";
import { dayBefore, dayOf, inForce } from "../../../../schemas/values/dates.ts";
import { IllegalMove } from "../../../platform/pure/errors.ts";
import { isToCome } from "../../../../schemas/rules/merger.rules.ts";
import type { KeptRows, Registry } from "../../../ports/registry.ts";
import type { SeatWord } from "../../../ports/seat-log.ts";
import type { Clock } from "../../../ports/system.ts";
import { keys } from "../keys.ts";
import { mailWrites } from "../kept-mail.ts";
import type { WorkTable } from "../work-table.ts";
import { proposalWrite } from "./dynamo-seat-changes.ts";
import { writeLogged } from "./dynamo-seat-log.ts";
import { keptWrites } from "./load-registry-file.ts";
import { Seats } from "./registry-writes.ts";

/** Mergers of alliances. One that was taken back leaves an alliance that never stands. */
export const dynamoMergers = (
  table: WorkTable,
  clock: Clock,
): Pick<Registry, "merge" | "unmerge"> => {
  const write = (
    kind: "merged" | "unmerged",
    { actor, facts, proposal, mails = [], precondition }: SeatWord,
    change: () => Promise<KeptRows>,
  ) =>
    writeLogged(
      table,
      async () => {
        const at = clock.now();
        return {
          event: { kind, at, actor, facts },
          writes: [
            ...keptWrites(await change()),
            ...(proposal ? [proposalWrite(proposal)] : []),
            ...mailWrites(mails, at),
          ],
        };
      },
      precondition,
    );
  const beforeOf = ({ predecessors }: Organisation) =>
    table.getMany(Organisation, predecessors.map(keys.organisation));

  return {
    merge: (heir, word) =>
      write("merged", word, async () => {
        const standing = (await beforeOf(heir)).filter(({ until }) => until === undefined);
        if (standing.length < heir.predecessors.length) throw new IllegalMove("merged before");
        const until = dayBefore(heir.from);
        return { organisations: [heir, ...standing.map((one) => ({ ...one, until }))] };
      }),
    unmerge: (id, word) =>
      write("unmerged", word, async () => {
        const today = dayOf(clock.now());
        const heir = await table.get(Organisation, keys.organisation(id));
        if (!heir || !isToCome(heir, today)) throw new IllegalMove("no merger is to come");
        const before = await beforeOf(heir);
        const seats = (await table.get(Seats, keys.seatsAt(id))) ?? [];
        const until = dayBefore(heir.from);
        return {
          organisations: [
            { ...heir, predecessors: [], until },
            ...before.map(({ until: _until, ...one }) => one),
          ],
          // Whoever was to begin there does not.
          roles: seats
            .filter((seat) => inForce(seat, today) || seat.from > today)
            .map((seat) => ({ ...seat, until: dayBefore(today) })),
        };
      }),
  };
};
