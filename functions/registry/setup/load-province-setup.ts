import { suggestAwardYear } from "#functions/campaigns/award-year.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findOwnAlliance } from "#functions/work/registry/vacancies.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { ProvinceSetup } from "./province-setup.rules.ts";

/** Returns undefined if a merger has ended the province's alliance. */
export async function loadProvinceSetup(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  province: string,
): Promise<ProvinceSetup | undefined> {
  const now = clock.now();
  const day = toLocalDate(now);
  const alliance = findOwnAlliance(await registry.listAlliances(), province, day);
  if (!alliance) return undefined;
  const [holders, seasons] = await Promise.all([
    registry.listNonOfficerHolders(day),
    registry.listSeasons(alliance.id),
  ]);
  const year = await suggestAwardYear({ registry }, day, { allianceId: alliance.id, isServedAlone: true });
  return { now, alliance, holders, seasons, blocs: await registry.listClusters(year, alliance.id) };
}
