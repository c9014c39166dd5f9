import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { translateSamples } from "#infra/scenarios/tour/sample-translations.ts";

const read = (name: string) =>
  readFileSync(new URL(`../../infra/scenarios/demo/data/${name}`, import.meta.url), "utf8");
const { seasons } = JSON.parse(read("registry.json")) as { seasons: { name: string }[] };
const [, ...scaleRows] = read("scores/scale.csv").trim().split("\n");

it.each([...seasons.map(({ name }) => name), ...scaleRows.map((row) => row.split(";")[0]!)])(
  "gives an English reader of the demonstration “%s”",
  (vietnamese) => {
    expect(translateSamples(`<p>${vietnamese}</p>`)).toEqual([{ vietnamese, english: expect.any(String) as string }]);
  },
);

it("names the year of a tour's own season", () => {
  expect(translateSamples("Cờ thi đua năm 2021 (tham quan)")[0]?.english).toBe("Season: Emulation Flag 2021 (tour)");
});
