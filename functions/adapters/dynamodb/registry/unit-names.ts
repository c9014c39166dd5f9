import { UnitName } from "../../../../schemas/registry.ts";
import { inForce } from "../../../../schemas/values/dates.ts";
import { bareName } from "../../../../schemas/values/plain-text.ts";
import { bareNumber, twinOf } from "../../../../schemas/rules/twin.rules.ts";
import type { Registry } from "../../../ports/registry.ts";
import { keys, lists } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** Units of one name in a province, those of the past included. */
const mostTwins = 50;

/** Names that are read to show some of them in order. */
const mostNames = 200;

/** What the units of a province are called: rows that are much smaller than the units. */
export const unitNames = (
  table: WorkTable,
): Pick<Registry, "twinOf" | "unitsIn" | "unitsNamed"> => ({
  unitsIn: async (province, day) =>
    (await table.count({ partition: keys.unitName(province, "").PK, inForceOn: day })).fitting,
  unitsNamed: async (province, day, name) => {
    const { PK: partition } = keys.unitName(province, "");
    const list = { partition, named: bareName(name), inForceOn: day };
    const { fitting, looked } = await table.count(list);
    // Of a word that very many have, as far as about so many of them lie.
    const enough = fitting > mostNames ? Math.ceil((looked * mostNames) / fitting) : undefined;
    const names = fitting === 0 ? [] : await table.all(UnitName, list, enough);
    return { names, all: fitting };
  },
  twinOf: async (unit, day) => {
    const { province, name, registrationNumber = "" } = unit;
    const number = bareNumber(registrationNumber);
    const [called, numbered] = await Promise.all([
      table.query(UnitName, {
        index: "byPlace",
        partition: lists.placeOfCalled(province, bareName(name)),
        limit: mostTwins,
      }),
      number === ""
        ? { items: [] }
        : table.query(UnitName, {
            index: "byQueue",
            partition: lists.queueOfNumbered(province, number),
            limit: mostTwins,
          }),
    ]);
    const units = [...called.items, ...numbered.items].filter((one) => inForce(one, day));
    return twinOf(units, unit);
  },
});
