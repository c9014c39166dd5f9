import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { openProvinceSeason } from "#functions/seasons/open-province-season.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { konTumAlliance, visitProvince } from "./one-province.ts";
import type { StoredFixture } from "./stored-fixture.ts";

/** Makes the system serve Kon Tum, and adds officers until that province has `count`. */
export async function serveKonTum(deps: StoredFixture, count: number): Promise<void> {
  const units = await deps.registrySheets.listUnits(["Kon Tum"], "2022-10-10");
  const ids = Array.from({ length: count - units.flatMap(({ officers }) => officers).length }, (_, n) => `can-bo-${n}`);
  await deps.importRegistryFile(
    RegistryFile.parse({
      people: ids.map((id) => ({ id, name: `Y ${id}`, email: `${id}@kontum.example` })),
      roles: ids.map((personId) => ({ role: "officer", organisationId: "htx-kon-tum", personId, from: "2020-01-01" })),
    }),
  );
  Object.assign(deps, { ownAlliance: { ...deps.ownAlliance, load: () => Promise.resolve(konTumAlliance) } });
}

export function postSeason(deps: StoredFixture, closes: string) {
  const season = { kind: "annual", name: "Năm 2022", year: "2022", opens: "2022-10-01", closes };
  const form = { ...season, awards: "COMMENDATION", flags: "1", merits: "2" };
  return openProvinceSeason(deps, visitProvince("lan", { form }));
}

export function postPledge(deps: StoredFixture, until: string) {
  const form = { campaign: "phong-trao", year: "2022", until, pledge: "Cam kết." };
  return launchCampaign(deps, visitProvince("admin", { form }));
}
