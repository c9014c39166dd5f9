import { beforeAll } from "vitest";
import { isUpgradeRunning } from "#functions/serving/running-upgrade.ts";
import { type DatabaseInterceptor, startEmbeddedStores } from "#test/support/embedded-stores.ts";

/** Gives a file's `page` handlers an empty table, from which they read whom the system serves. */
export function usePageTable(intercept?: DatabaseInterceptor): void {
  beforeAll(async () => {
    const stores = await startEmbeddedStores(intercept);
    process.env["TABLE_NAME"] = stores.tableName;
    // A function reads the data format once, so no test may count that read.
    await isUpgradeRunning();
    return stores.close;
  });
}
