// @module-tag long

import { expect, it } from "vitest";
import { compareFigures, formatComparisons, published } from "#infra/scenarios/season/provinces/figures.ts";
import { lamDong } from "#infra/scenarios/season/provinces/lam-dong.ts";
import { runProvinces } from "#infra/scenarios/season/provinces/run-provinces.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";

it("replays Lâm Đồng's giấy khen, and fails for a figure that the product does not show", async () => {
  await using folder = await createTempFolder();
  const shown = { commendations: 39, collectives: 15, individuals: 25 };
  const read = () => Promise.resolve(compareFigures(published.lamDong, shown));
  const result = await runProvinces({
    cases: [lamDong, { title: "One short", play: () => Promise.resolve(read) }],
    dataDir: folder.path,
    onReady: () => undefined,
    onScene: () => undefined,
    signal: new AbortController().signal,
  });

  expect(result.cases[0]?.figures).toMatchObject([
    { product: 40, assumed: false, source: "tay-nguyen-2019" },
    { product: 15, assumed: true },
    { product: 25, assumed: true },
  ]);
  expect(result).toMatchObject({ exact: false, faults: ["One short, giấy khen: 39, not 40"] });
  expect(formatComparisons(result).join("\n")).toMatch(/40 +39 +tay-nguyen-2019 +DIFFERS\n.* 15 +15 +assumed\n/u);
});
