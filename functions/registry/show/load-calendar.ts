import type { Deps } from "#functions/ports/deps.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";

type Calendar = { readonly seasons: readonly Season[]; readonly campaigns: readonly Campaign[] };

/** Loads all seasons, and the campaigns that have a season or have been launched. */
export async function loadCalendar(registry: Deps["registry"]): Promise<Calendar> {
  const [seasons, years] = await Promise.all([registry.listSeasons(), registry.listCampaignYears()]);
  return { seasons, campaigns: await registry.findCampaignsForSeasons([...seasons, ...years]) };
}
