import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { renderTourPage } from "#infra/scenarios/tour/tour-page.ts";
import { createRun } from "#infra/scenarios/tour/tour-run.ts";

it.each([
  { state: "draft", hasBegun: false },
  { state: "returned", hasBegun: true },
] as const)("drops a phone's introduction for a dossier in state $state: $hasBegun", ({ state, hasBegun }) => {
  const nomination = { state, since: "2022-10-10T02:00:00.000Z", returnReasons: [], track: [] };

  const page = renderTourPage({
    language: "en",
    scenes: undefined,
    run: createRun("0".repeat(32)),
    progress: { step: "submit", nomination },
    mail: undefined,
    winnerMailPath: undefined,
  });

  expect(parse(page).querySelector("main")?.classList.contains("tour-begun")).toBe(hasBegun);
});
