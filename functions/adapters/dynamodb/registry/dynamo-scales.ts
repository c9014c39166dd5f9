import { Scale } from "../../../../schemas/scale.ts";
import { canonical } from "../../../../schemas/values/audit-chain.ts";
import { IllegalMove, StaleWrite } from "../../../platform/pure/errors.ts";
import type { Registry } from "../../../ports/registry.ts";
import type { Clock } from "../../../ports/system.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { writeLogged } from "./dynamo-seat-log.ts";

/** By what clusters give points, each year by a scale of its own. */
export const dynamoScales = (
  table: WorkTable,
  clock: Clock,
): Pick<Registry, "keepScale" | "scale" | "scales" | "useScale"> => {
  const scale = (clusterId: string, year: number) => table.get(Scale, keys.scale(clusterId, year));
  return {
    scale,
    scales: (year) => table.all(Scale, { partition: keys.scale("", year).PK }),
    keepScale: (wanted, { actor, facts }) =>
      writeLogged(table, async () => {
        const { clusterId, year, criteria } = wanted;
        const known = await scale(clusterId, year);
        if (known?.used) throw new IllegalMove("points were given by it");
        const version = known?.version ?? 0;
        return {
          event: { kind: known ? "corrected" : "added", at: clock.now(), actor, facts },
          writes: [
            {
              put: {
                ...keys.scale(clusterId, year),
                clusterId,
                year,
                criteria,
                used: false,
                version: version + 1,
              },
              when: known ? { version } : "absent",
            },
          ],
        };
      }),
    useScale: async ({ clusterId, year, criteria, used, version }) => {
      if (used) return;
      const at = keys.scale(clusterId, year);
      try {
        await table.write([{ at, set: { used: true, version: version + 1 }, when: { version } }]);
      } catch (error) {
        const now = error instanceof StaleWrite ? await scale(clusterId, year) : undefined;
        // Somebody else has scored by the same one a moment ago.
        if (!now?.used || canonical(now.criteria) !== canonical(criteria)) throw error;
      }
    },
  };
};
