// @module-tag premerge

import { expect, it } from "vitest";
import { createTour } from "#infra/scenarios/tour/tour.ts";
import { createSubmittedNomination } from "./support/create-nomination.ts";
import { startSeasonHost } from "./support/season-host.ts";

const dayMs = 86_400_000;

it("leads the tour's visitor to a stalled dossier, and to the board while none is stalled", async () => {
  await using host = await startSeasonHost({ clockStart: Date.parse("2022-10-11T09:00+07:00") });
  host.extend(createTour(host));
  const trace = async () => {
    const body = new URLSearchParams({ action: "trace" });
    const { headers } = await fetch(`${host.url}/_local/tour`, { method: "POST", body, redirect: "manual" });
    return headers.get("location");
  };
  const { id } = await createSubmittedNomination(host, { person: "Siu Chờ Lâu" });
  expect(await trace()).toBe("/desk");

  await host.advanceTime(9 * dayMs);
  expect(await trace()).toBe(`/nominations/${id}`);
});
