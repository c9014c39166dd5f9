import { expect, it } from "vitest";
import { createUpgradeCheck } from "#functions/serving/running-upgrade.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";

/** Each read finds the next of these formats. */
function checkOn(formats: (number | undefined)[]) {
  return createUpgradeCheck({
    readFormatMarker: () => {
      const format = formats.shift();
      return Promise.resolve(format === undefined ? undefined : { format, writtenBy: "1.0.0", completed: [] });
    },
  });
}

it.each([
  ["the previous format", currentDataFormat - 1, true],
  ["a later format", currentDataFormat + 1, true],
  ["this release's format", currentDataFormat, false],
  ["no format", undefined, false],
])("a table that names %s", async (_name, format, isRunning) => {
  expect(await checkOn([format])()).toBe(isRunning);
});

it("reads the marker until the commit, and never after it", async () => {
  const formats = [currentDataFormat - 1, currentDataFormat, currentDataFormat];
  const isUpgradeRunning = checkOn(formats);
  expect([await isUpgradeRunning(), await isUpgradeRunning(), await isUpgradeRunning()]).toEqual([true, false, false]);
  expect(formats).toHaveLength(1);
});
