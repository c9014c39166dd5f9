// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { createProvinceWorld } from "./province-world.ts";

it("offers the corrections of a merged alliance's decision only to its successor", async () => {
  const { deps, fileList } = await createProvinceWorld();
  onTestFinished(() => deps.close());
  const paperId = await fileList(["Lê Ánh; HTX Pô Kô; Kế toán"], "614");
  const listAwardLinks = async (who: string) =>
    parsePage(await deps.request(signedInAs(who), paperId)).links.filter(({ href }) => href.includes("earlier-awards"));
  const offered = await listAwardLinks("lan");
  expect(offered).toHaveLength(2);

  const merged = (await deps.registry.findOrganisation("lm-kon-tum"))!;
  const successor = (await deps.registry.findOrganisation(signedInAs("binh").seats[0]!.organisationId))!;
  const organisations = [
    { ...merged, until: dayBefore(toLocalDate(deps.clock.now())) },
    { ...successor, predecessors: [merged.id] },
  ];
  await deps.registry.saveEdit({ organisations }, { kind: "corrected", actor: { kind: "system" }, facts: {} });

  expect(await listAwardLinks("lan")).toEqual([]);
  expect(await listAwardLinks("binh")).toEqual(offered);
});
