// @module-tag premerge

import { expect, it, vi } from "vitest";
import { loadDemoProvince } from "#infra/scenarios/demo/start-demo.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";

it("warns of a mistyped key in an operator's registry file, and of nothing in the shipped ones", async () => {
  const printError = vi.spyOn(console, "error");
  await using host = await startSeasonHost();
  await loadDemoProvince(host);
  expect(printError).not.toHaveBeenCalled();

  expect(await host.invoke("LoadRegistry", { role: [] })).toMatchObject({
    warnings: ['the unknown key "role" was ignored'],
  });
});
