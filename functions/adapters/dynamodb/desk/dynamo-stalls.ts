import * as z from "zod";
import { Id } from "../../../../schemas/primitives.ts";
import { Stall, stallKinds } from "../../../../schemas/stage.ts";
import { fewAtOnce } from "../../../platform/pure/few-at-once.ts";
import type { Stalls } from "../../../ports/desk.ts";
import { keys, lists } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** What lies beside a nomination that has stalled, or did once. */
const Noted = z.object({ nominationId: Id, stall: Stall.optional() });

const noted = (nominationId: string, stall: Stall | undefined) => ({
  ...keys.stall(nominationId),
  nominationId,
  stall,
  ...(stall && {
    duePK: lists.dueOf("STALLS"),
    dueSK: `${stallKinds.indexOf(stall.kind)}#${stall.since}#${nominationId}`,
  }),
});

/** Why nominations do not move, each beside its nomination and listed by how bad it is. */
export const dynamoStalls = (table: WorkTable): Stalls => {
  const listed = { index: "byDue", partition: lists.dueOf("STALLS") } as const;
  const stallsIn = (rows: readonly z.infer<typeof Noted>[]) =>
    rows.flatMap(({ stall }) => stall ?? []);

  return {
    of: async (ids) => stallsIn(await table.getMany(Noted, ids.map(keys.stall))),
    all: async () => stallsIn(await table.all(Noted, listed)),
    worst: async (limit, cursor) => {
      const { items, next } = await table.query(Noted, { ...listed, limit, cursor });
      return { items: stallsIn(items), ...(next !== undefined && { next }) };
    },
    note: async (found) => {
      await fewAtOnce(found, ({ nominationId, stall }) =>
        table.write([{ put: noted(nominationId, stall) }]),
      );
    },
  };
};
