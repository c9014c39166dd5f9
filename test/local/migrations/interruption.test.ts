// @module-tag long

import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { startHost } from "#infra/local/host/host.ts";
import { currentDataFormat, formatMarkerKey, migrations } from "#schemas/runtime/data-format.ts";
import { spawnHostProcess, hostCommands } from "../host/spawn-host-process.ts";
import { readFormatMarker, unpackOldFolder, readRows } from "./old-folder.ts";
import { setTableMarker } from "./table-marker.ts";

const start = (dataDir: string) =>
  startHost({ dataDir, port: 0, env: {}, functions: { MigrateData: manifest.MigrateData } });

/**
 * Returns the work table without what varies between runs: signatures, the seat log's timestamps
 * and the references. Concurrent writes draw those in any order, and a kill can leave a gap.
 */
const comparableRows = (data: string) =>
  readRows(data)
    .filter(({ PK, ttl }) => ttl === undefined && !/^REFERENCES?#/u.test(PK))
    .map(({ stamp, signature, reference, ...row }) =>
      /^(SEAT-LOG|HEAD#seats)/u.test(row.PK)
        ? [row.PK, row.SK]
        : {
            ...row,
            hasReference: reference !== undefined,
            isSigned: (stamp ?? signature) !== undefined,
          },
    );

let uninterrupted: ReturnType<typeof comparableRows>;
beforeAll(async () => {
  await using folder = await unpackOldFolder("format-1-open-vote");
  await (await start(folder.data)).close();
  uninterrupted = comparableRows(folder.data);
});

it("resumes after kill -9 and reaches the same data", async () => {
  await using folder = await unpackOldFolder("format-1-open-vote");
  {
    await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.data });
    await expect.poll(() => readFormatMarker(folder.data), { interval: 5 }).toBeDefined();
    const hasSignedLink = () => readRows(folder.data).some(({ stamp }) => stamp !== undefined);
    await expect.poll(hasSignedLink, { interval: 1 }).toBe(true);
    await host.kill("SIGKILL");
  }
  const keys = readFileSync(join(folder.data, "kms/access.key.json"), "utf8");

  await (await start(folder.data)).close();
  expect(readFormatMarker(folder.data)).toMatchObject({ format: currentDataFormat });
  expect(readFileSync(join(folder.data, "kms/access.key.json"), "utf8")).toBe(keys);
  expect(comparableRows(folder.data)).toEqual(expect.arrayContaining(uninterrupted));
});

it("resumes when only some of the new keys were created", async () => {
  await using folder = await unpackOldFolder("format-1-open-vote");
  await using donor = await unpackOldFolder("format-2-open-vote");
  writeFileSync(join(folder.data, "format.json"), '{"format":1,"writtenBy":"0.1.0"}');
  copyFileSync(join(donor.data, "kms/access.key.json"), join(folder.data, "kms/access.key.json"));
  await (await start(folder.data)).close();
  expect(readdirSync(join(folder.data, "kms"))).toHaveLength(5);
  expect(comparableRows(folder.data)).toEqual(uninterrupted);
});

it("changes nothing when every migration runs a second time", async () => {
  await using folder = await unpackOldFolder("format-1-open-vote");
  await using cleanup = new AsyncDisposableStack();
  const host = cleanup.adopt(await start(folder.data), (one) => one.close());
  const once = readRows(folder.data);
  await setTableMarker(host, 1);
  const version = once.find(({ PK }) => PK === formatMarkerKey.PK)?.["writtenBy"];
  const input = { version, firstUpgrade: true, trustImportedAwards: true };
  expect(await host.invoke("MigrateData", input)).toEqual({
    from: 1,
    to: currentDataFormat,
    applied: migrations.filter(({ scope }) => scope === "table").map(({ name }) => name),
  });
  expect(readRows(folder.data)).toEqual(once);
});

it("signs no links when only the table's marker claims format 1", async () => {
  await using folder = await unpackOldFolder("format-1-open-vote");
  await using donor = await unpackOldFolder("format-2-open-vote");
  for (const key of ["access", "stamps", "checkpoints"]) {
    copyFileSync(join(donor.data, `kms/${key}.key.json`), join(folder.data, `kms/${key}.key.json`));
  }
  await (await start(folder.data)).close();
  expect(readRows(folder.data).filter(({ stamp }) => stamp !== undefined)).toEqual([]);
});

it("signs no award when only the table's marker claims an older format", async () => {
  await using folder = await unpackOldFolder("format-2-open-vote");
  writeFileSync(join(folder.data, "format.json"), '{"format":4,"writtenBy":"0.1.0"}');
  await (await start(folder.data)).close();
  const rows = readRows(folder.data);
  expect(rows.find(({ PK }) => PK === formatMarkerKey.PK)?.["format"]).toBe(currentDataFormat);
  const imported = rows.filter(({ SK, decidedHere }) => SK.startsWith("AWARD#") && !decidedHere);
  expect(imported.map(({ signature }) => signature)).toEqual([undefined]);
});

it.each(["format-2-open-vote", "format-1-open-vote"] as const)(
  "does not recreate lost keys for %s, even without a marker",
  async (name) => {
    await using folder = await unpackOldFolder(name);
    if (name === "format-1-open-vote") await (await start(folder.data)).close();
    for (const file of ["kms/access.key.json", "kms/stamps.key.json", "kms/checkpoints.key.json", "format.json"]) {
      rmSync(join(folder.data, file), { force: true });
    }
    await expect(start(folder.data)).rejects.toThrow("has lost the keys");
    expect(readdirSync(join(folder.data, "kms")).sort()).toEqual(["ballots.key.json", "decisions.key.json"]);
    expect(readFormatMarker(folder.data)).toBeUndefined();
  },
);

it("refuses a newer table, both in a deployment and at startup", async () => {
  await using folder = await unpackOldFolder("format-2-open-vote");
  const host = await start(folder.data);
  try {
    await setTableMarker(host, currentDataFormat + 1);
    const before = readRows(folder.data);
    const migration = host.invoke("MigrateData", { version: "1.0.0", firstUpgrade: false });
    await expect(migration).rejects.toThrow("install suy-ton 9.1.0 or later");
    expect(readRows(folder.data)).toEqual(before);
  } finally {
    await host.close();
  }
  await expect(start(folder.data)).rejects.toThrow("the table suy-ton was written by a newer version");
});
