import type { DaysOffStore } from "#functions/ports/system.ts";
import { EnteredDaysOff } from "#schemas/registry/days-off.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";

const key = { PK: "DAYS-OFF", SK: "DAYS-OFF" };

export const dynamoDaysOff = (table: WorkTable): DaysOffStore => ({
  load: async () => (await table.get(EnteredDaysOff, key)) ?? { days: [], version: 0 },
  save: ({ days, version }, event) =>
    writeWithSeatLog(table, () =>
      Promise.resolve({
        event,
        writes: [{ put: { ...key, days, version: version + 1 }, when: version === 0 ? "absent" : { version } }],
      }),
    ),
});
