import * as z from "zod";
import { Slug } from "#schemas/primitives.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { keys } from "../../keys.ts";
import { hasMergedUnits, linkMergedUnits } from "../../registry/merged-units.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** Before format 20, a unit that a registry file merged did not name its successor. */
export function linkLoadedMergers({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  // Only all successors together show that a unit was split.
  return scanner.fold(
    Organisation,
    { PK: "ORG#", SK: "ORG" },
    {
      state: z.array(Slug),
      initial: [],
      add: (ids, page) => [...ids, ...page.filter(hasMergedUnits).map(({ id }) => id)],
      finish: async (ids) => linkMergedUnits(table, await table.getMany(Organisation, ids.map(keys.organisation))),
    },
  );
}
