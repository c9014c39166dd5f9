// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { suggestAwardYear } from "#functions/campaigns/award-year.ts";
import { showSection } from "#functions/registry/show/show-section.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { runWorkSource } from "#test/support/work-sources.ts";

const closes = "2023-01-10";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture({
    ...sampleRegistry,
    campaigns: sampleRegistry.campaigns.map((campaign) => ({ ...campaign, until: closes })),
    seasons: sampleRegistry.seasons.map((season) => ({ ...season, closes })),
  });
});
afterEach(() => deps.close());

it("reports a finished draft that missed the last day, on which its campaign ended too", async () => {
  const draft = aDraft({ award: "MERIT_CHAIR", achievements: "Doanh thu tăng 20 %." });
  const files = getAward(draft.award).required.map((slot) => anAcceptedFile(draft.id, slot));
  await deps.nominations.save({ after: draft, events: [], files });

  deps.setNow("2023-01-12T03:00:00.000Z");
  await runWorkSource(deps, "Remind of drafts");
  expect(deps.mails.filter(({ kind }) => kind === "escalated").map(({ to }) => to.personId)).toEqual(["hoa", "desk"]);
});

it.each([
  ["2023-01-11", true],
  ["2023-05-10", true],
  ["2023-05-11", false],
])("on %s, shows the season's clusters and their vacant seats: %s", async (day, isShown) => {
  deps.setNow(`${day}T03:00:00.000Z`);
  const page = await showSection(deps, aSignedInRequest(signedInAs("desk"), { params: { subject: "clusters" } }));
  const { rows } = await loadTasks(deps, signedInAs("admin"));

  expect(String(page.body).includes("/registry/clusters/2022/tay-nguyen")).toBe(isShown);
  expect(rows.some(({ kind }) => kind === "vacancy")).toBe(isShown);
});

it("suggests the new year for pledges once it has closed", async () => {
  expect(await suggestAwardYear(deps, "2023-01-11")).toBe(2023);
});
