import { expect, it } from "vitest";
import { productVersion } from "#infra/program/product-version.ts";
import {
  currentDataFormat,
  firstVersionByFormat,
  isLaterMinorVersion,
  migrations,
  newerFormatMessage,
} from "#schemas/runtime/data-format.ts";

const versionOf = (format: number) => firstVersionByFormat[format] ?? "no version";

it("gives the current data format a later minor version than the format before it", () => {
  expect(Object.keys(firstVersionByFormat)).toHaveLength(currentDataFormat);
  const [current, previous] = [versionOf(currentDataFormat), versionOf(currentDataFormat - 1)];
  expect(isLaterMinorVersion(current, previous), `${current} must follow ${previous}`).toBe(true);
  expect(isLaterMinorVersion(current, productVersion), `raise package.json to ${current}`).toBe(false);
});

it("has no migration to a format that does not exist yet", () => {
  expect(Math.max(...migrations.map(({ to }) => to))).toBeLessThanOrEqual(currentDataFormat);
});

it.each([
  ["0.100.2", "install suy-ton 0.100.2 or later"],
  ["1.0.0", "install suy-ton 1.0.0 or later"],
  [versionOf(currentDataFormat), "that reads data format 99"],
  ["unknown", "that reads data format 99"],
])("never asks for the installed version when %s wrote newer data", (writtenBy, remedy) => {
  expect(newerFormatMessage("The table", { format: 99, writtenBy })).toContain(remedy);
});
