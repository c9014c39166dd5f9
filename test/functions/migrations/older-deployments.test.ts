// @module-tag long

import { describe, expect, it } from "vitest";
import { signedFields } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import { kmsRecordVerifierLoader } from "#functions/adapters/kms/kms-record-signing.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { Link } from "#schemas/auth/link.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { createStack, logicalId, type Release } from "./cloudformation.ts";
import { useMigratedTable } from "./migrated-table.ts";

const { oldRows, scans, keep, readMarker, writeMarker, rowsNow, putRows, loadFormat, thisRelease } = useMigratedTable();

/** What an older release writes: the rows of its own fixture, without later keys or signatures. */
const writeAsRelease = (format: number) =>
  putRows((oldRows.get(format) ?? []).filter(({ PK }) => /^(LINK|NOMINATION|ORG|PERSON|SEAT)#/u.test(PK)));

/** The table without what differs between runs: signatures, the seat log's times, the marker. */
const comparableRows = () =>
  rowsNow()
    .filter(({ PK }) => !/^(SEAT-LOG|HEAD#seats|DATA-FORMAT|REFERENCES?#)/u.test(PK))
    .map(({ stamp, signature, reference, ...row }) => ({
      ...row,
      // Concurrent writes draw the numbers in any order.
      hasReference: reference !== undefined,
      isSigned: (stamp ?? signature) !== undefined,
    }));

/** Answers as ec7f31b7 and 4dd13232 do: they refuse a later format, and otherwise reset the marker. */
const releaseOfFormat = (format: 3 | 4): Release => ({
  properties: {
    Input: '{"version":"0.3.0","firstUpgrade":false}',
    Revision: format === 3 ? "3.9" : "4.11",
  },
  answer: async ({ RequestType }) => {
    const answer = { Status: "SUCCESS", PhysicalResourceId: logicalId } as const;
    if (RequestType === "Delete") return answer;
    if (((await readMarker())?.format ?? 0) > format) return { ...answer, Status: "FAILED" };
    await writeMarker(format, "0.3.0");
    return answer;
  },
});

const stackOfFormat = (format: number) => createStack(format === 4 ? releaseOfFormat(4) : {});

describe.each([1, 2, 4])("an upgrade from format %i", (format) => {
  it("can be rolled back at any point, and deploying again ends with the same data", async () => {
    await loadFormat(format);
    const restore = keep();
    expect(await stackOfFormat(format).update(thisRelease())).toBe("UPDATE_COMPLETE");
    const [expected, scanCount] = [comparableRows(), scans.count];

    for (const pagesLeft of new Set([0, Math.floor(scanCount / 2), Infinity])) {
      restore();
      const stack = stackOfFormat(format);
      scans.pagesLeft = pagesLeft;
      expect(await stack.update(thisRelease(), { failsLater: true })).toBe("UPDATE_ROLLBACK_COMPLETE");
      scans.pagesLeft = Infinity;
      await writeAsRelease(format);
      expect(await stack.update(thisRelease())).toBe("UPDATE_COMPLETE");
      expect(await readMarker()).toMatchObject({ format: currentDataFormat, completed: [] });
      expect(comparableRows()).toEqual(expected);
    }
  });
});

it("continues at the unfinished page in each of Lambda's attempts", async () => {
  await loadFormat(1);
  const restore = keep();
  const { properties, answer } = thisRelease();
  const create = {
    RequestType: "Create",
    RequestId: "one",
    ResourceProperties: properties,
  } as const;
  scans.pageSize = 60;
  await answer(create);
  const [expected, scanCount] = [comparableRows(), scans.count];

  restore();
  scans.count = 0;
  let attempts = 0;
  do {
    attempts += 1;
    // Fewer pages than one scan of the table has.
    scans.pagesLeft = 2;
  } while ((await answer(create)).Status === "FAILED" && attempts < scanCount);
  expect(comparableRows()).toEqual(expected);
  // Rows that the migrations add may move a page boundary.
  expect(scans.count).toBeLessThanOrEqual(scanCount + 1);
});

it("signs the links again when a rollback took the key out of the stack", async () => {
  await loadFormat(1);
  const stack = stackOfFormat(1);
  await stack.update(thisRelease({}, localConfig.keys.stamps), { failsLater: true });
  await stack.update(thisRelease());
  const isValid = await kmsRecordVerifierLoader(localConfig.keys.access)();
  const links = rowsNow().flatMap((row) => (row.SK === "LINK" ? [Link.parse(row)] : []));
  expect(links.length).toBeGreaterThan(5);
  expect(links.filter((link) => !isValid(signedFields(link), link.stamp ?? ""))).toEqual([]);
});

describe("rows without a signature", () => {
  const countSigned = (prefix: string) =>
    rowsNow().filter((row) => row.SK.startsWith(prefix) && (row["stamp"] ?? row["signature"])).length;

  it.each([
    ["an update from format 4", () => releaseOfFormat(4), {}, 0],
    ["an update from format 3", () => releaseOfFormat(3), {}, 1],
    ["an update of this release", () => thisRelease(), {}, 0],
    ["an upgrade of a stack of format 2", () => ({}), { previousFormat: 2 }, 1],
    ["a new stack with an attached table", () => ({}), { isTableAttached: true }, 0],
  ] as const)(
    "are not signed because the marker claims format 1, in %s",
    async (_name, deployed, source, signedAwards) => {
      await loadFormat(1);
      await writeMarker(1, "0.1.0");
      expect(await createStack(deployed()).update(thisRelease(source))).toBe("UPDATE_COMPLETE");
      expect([countSigned("LINK"), countSigned("AWARD#")]).toEqual([0, signedAwards]);
    },
  );
});
