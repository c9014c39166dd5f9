import { IllegalMove, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { Clock } from "#functions/ports/system.ts";
import { ScoringScale } from "#schemas/nominations/scale.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { keys } from "../keys.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";

/** Creates the registry's methods for scoring scales. Each cluster has one scale per year. */
export function createScaleMethods(
  table: WorkTable,
  clock: Clock,
): Pick<Registry, "saveScale" | "findScale" | "listScales" | "markScaleUsed"> {
  const findScale = (clusterId: string, year: number, allianceId?: string) =>
    table.get(ScoringScale, keys.scale(clusterId, year, allianceId));
  return {
    findScale,
    listScales: (year, allianceId) => table.queryAll(ScoringScale, { partition: keys.scale("", year, allianceId).PK }),
    saveScale: (newScale, { actor, facts }, shownVersion) =>
      writeWithSeatLog(
        table,
        async () => {
          const { clusterId, allianceId, year, criteria } = newScale;
          const existing = await findScale(clusterId, year, allianceId);
          if (existing?.used)
            throw new IllegalMove(`Scale of cluster ${clusterId} for ${year} has already been used for scoring`);
          const version = existing?.version ?? 0;
          if (shownVersion !== undefined && shownVersion !== version)
            throw new IllegalMove(`Scale of cluster ${clusterId} for ${year} was replaced meanwhile`);
          return {
            event: { kind: existing ? "corrected" : "added", at: clock.now(), actor, facts },
            writes: [
              {
                put: {
                  ...keys.scale(clusterId, year, allianceId),
                  clusterId,
                  ...(allianceId !== undefined && { allianceId }),
                  year,
                  criteria,
                  used: false,
                  version: version + 1,
                },
                when: existing ? { version } : "absent",
              },
            ],
          };
        },
        undefined,
        // No import writes a scale.
        [],
      ),
    markScaleUsed: async ({ clusterId, allianceId, year, criteria, used, version }) => {
      if (used) return;
      const at = keys.scale(clusterId, year, allianceId);
      try {
        await table.write([{ at, set: { used: true, version: version + 1 }, when: { version } }]);
      } catch (error) {
        const current = error instanceof StaleWrite ? await findScale(clusterId, year, allianceId) : undefined;
        // Ignore the conflict if a concurrent request marked the same scale as used.
        if (!current?.used || canonicalJson(current.criteria) !== canonicalJson(criteria)) throw error;
      }
    },
  };
}
