import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { seedBrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { cloneRecords } from "#test/support/many-records.ts";
import { startReadMeter } from "#test/support/read-meter.ts";
import { unscheduledFunctions } from "#test/support/unscheduled-functions.ts";

/** Starts a host with the browser tests' season and a meter in front of its database. */
export const startMeteredSeason = async () => {
  const meters: Awaited<ReturnType<typeof startReadMeter>>[] = [];
  // Closed even when seeding fails: a listening meter keeps the bench from exiting.
  await using starting = new AsyncDisposableStack();
  const season = starting.use(
    await startSeasonHost({
      functions: unscheduledFunctions,
      overrideEndpoints: async (endpoints) => {
        const meter = await startReadMeter(endpoints.dynamodb);
        meters.push(meter);
        starting.defer(() => meter.close());
        return { ...endpoints, dynamodb: meter.url };
      },
    }),
  );
  const [meter] = meters;
  if (!meter) throw new Error("nothing is measured");
  const stage = await seedBrowserSeason(season);
  const running = starting.move();
  return {
    season,
    meter,
    stage,
    /** Copies the season's records until about this many nominations are stored. */
    storeNominations: async (count: number): Promise<void> => {
      cloneRecords(join(season.folder, "dynamodb/tables.sqlite"), count);
      // The bulk insert blocked the event loop. Let it notice connections that closed meanwhile.
      await pause(2_000);
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
};
