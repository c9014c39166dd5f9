import type { Deps } from "#functions/ports/deps.ts";
import { findVotersOutlook } from "#schemas/rules/in-time.rules.ts";
import type { CouncilOutlook } from "#schemas/values/council-outlook.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";

/** Loads the day by which a cluster's members must all have voted, if their vote closes too late for the council. */
export async function loadVotersOutlook(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  session: SessionSummary,
): Promise<CouncilOutlook | undefined> {
  const season = session.body === "cluster" ? await registry.findSeason(session.seasonId) : undefined;
  return season && findVotersOutlook(season, session, clock.now());
}
