import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { dynamoRegistry } from "../../registry/dynamo-registry.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** Before format 20, a merger left the dissolved units in a province that nobody manages any more. */
export async function moveEndedUnits({
  table,
  scanner,
  clock,
}: Pick<MigrationContext, "clock" | "scanner" | "table">): Promise<void> {
  const registry = dynamoRegistry(table, clock);
  const today = toLocalDate(clock.now());
  const alliances = await registry.listAlliances();
  const successors = successorsOn(alliances, today);

  // The sweep moves the units of a merger that it has not yet followed.
  const newProvinces = new Map(
    alliances
      .filter(
        ({ province, followed }) =>
          followed && !alliances.some((one) => one.province === province && isInForce(one, today)),
      )
      .map(({ id, province }) => [province, successors.get(id)?.province]),
  );
  if (newProvinces.size === 0) return;

  for await (const page of scanner.pages(Organisation, { PK: "ORG#", SK: "ORG" })) {
    const ended = page.filter(({ kind, until }) => kind !== "provincial-alliance" && until !== undefined);
    await mapInBatches(ended, async (unit) => {
      const province = newProvinces.get(unit.province);
      if (province !== undefined) await registry.saveMergerEffects([{ ...unit, province }]);
    });
  }
}
