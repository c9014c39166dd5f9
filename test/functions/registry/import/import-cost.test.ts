// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { registrySheetDriver, type RegistrySheetRow } from "./registry-sheet-fixture.ts";

/** Commits a sheet, and returns the table requests that then write its rows. */
async function importRows(rows: readonly RegistrySheetRow[]) {
  const requests: { operation: string; body: string }[] = [];
  const deps = await storedFixture(undefined, (database) => (operation, input) => {
    requests.push({ operation, body: JSON.stringify(input) });
    return database(operation, input);
  });
  onTestFinished(() => deps.close());
  const sheets = registrySheetDriver(deps);
  const { path } = await sheets.upload("lan", rows);
  await sheets.review("lan", path, "Rà soát");
  requests.length = 0;
  expect(await deps.registrySheets.resumeImport(60)).toBe(1);
  return { deps, requests };
}

it("writes a new cooperative and its officer in seven items, and reads none of them", async () => {
  // Too many to email each officer.
  const rowCount = 320;
  const { requests } = await importRows(
    Array.from({ length: rowCount }, (_, index) => ({
      kind: "Hợp tác xã",
      name: `HTX Măng Đen ${index}`,
      province: "Kon Tum",
      officers: "Nguyễn Thị Lụa",
      emails: `lua-${index}@mang-den.example`,
    })),
  );
  const bodies = Object.groupBy(requests, ({ operation }) => operation);
  const partCount = 23;
  const written = (bodies["TransactWriteItems"] ?? []).map(({ body }) => body).join("");
  expect(bodies["TransactWriteItems"]).toHaveLength(partCount);
  expect(written.match(/"TableName"/gu)).toHaveLength(7 * rowCount + partCount);
  // The head of the log, the import and its parts.
  expect(requests).toHaveLength(3 + partCount);
  const indexEntries = written.match(/"(?:place|holder|queue|due)PK"/gu);
  expect(indexEntries).toHaveLength(7 * rowCount);
});

it("keeps the former name of a cooperative that shares a part with a new one", async () => {
  const { deps } = await importRows([
    { kind: "Hợp tác xã", name: "HTX Măng Đen", province: "Kon Tum" },
    { id: "htx-po-ko", name: "HTX Pô Kô xanh" },
  ]);
  expect(await deps.registry.findOrganisation("htx-po-ko")).toMatchObject({
    name: "HTX Pô Kô xanh",
    formerly: [{ name: "HTX Pô Kô" }],
  });
});
