import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, it } from "vitest";
import { purgeDeletedRows } from "#infra/local/emulators/dynamodb/purge-deleted-rows.ts";
import { createTestFolder } from "./s3/test-store.ts";

it.each(["new", "used"])(
  "gives every later connection to a %s database a cache for a whole transaction",
  async (age) => {
    const file = join(await createTestFolder(), "tables.sqlite");
    if (age === "used") {
      using earlier = new DatabaseSync(file);
      earlier.exec("PRAGMA journal_mode = WAL; CREATE TABLE items (value)");
    }

    purgeDeletedRows(file);

    using database = new DatabaseSync(file);
    expect(database.prepare("PRAGMA cache_size").get()).toEqual({ cache_size: 8000 });
  },
);
