import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { maySeeSession } from "#functions/votes/session/session-body.rules.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadSeasonPapers } from "./load-season-papers.ts";
import { loadSeasonPreparation } from "./preparation.ts";
import { isSeasonFinished } from "./progress.rules.ts";
import { buildSeasonSteps } from "./season-steps.rules.ts";
import type { SeasonView } from "./season-view.page.tsx";
import type { SeasonFacts } from "./step.rules.ts";

/** The length of the lists of votes and of decisions. */
export const recordsPerPage = 10;

/** Loads what the pages of a national and of a province's season have in common. */
export async function loadSeasonView(
  deps: Pick<Deps, "awardRegister" | "clock" | "nominations" | "registry" | "sessions" | "submissions">,
  { pageContext, viewer, query }: Pick<SignedInRequest, "pageContext" | "query" | "viewer">,
  season: Season,
  known: Pick<SeasonFacts, "amendment" | "counts" | "publishedUntil" | "reminder" | "signingYears" | "totals">,
): Promise<SeasonView> {
  const { counts, totals } = known;
  const { language } = pageContext;
  const now = deps.clock.now();
  const today = toLocalDate(now);
  const isCounted = counts.length > 0 || (totals !== undefined && totals.awarded + totals.notAwarded > 0);
  const [hasDossiers, preparation, votes, clusters, campaign, signed] = await Promise.all([
    // No total counts a closed dossier for another grantor's award.
    isCounted || deps.nominations.listSubmitted(season.id).then(({ items }) => items.length > 0),
    isSeasonFinished(season, counts, today) ? [] : loadSeasonPreparation(deps, { language, viewer }, season),
    deps.sessions.listPageBySeason(season.id, recordsPerPage, query.get("votes") ?? undefined),
    deps.registry.listClusters(season.year, season.allianceId),
    deps.registry.findSeasonCampaign(season),
    loadSeasonPapers(deps, season),
  ]);
  return {
    ...buildSeasonSteps({ ...known, ...signed, season, today, viewer, language, hasDossiers, preparation }),
    season,
    now,
    counts,
    papers: signed.papers,
    campaignName: campaign?.name,
    votes: votes.items.map((session) => ({ session, mayOpen: maySeeSession(viewer, session, clusters) })),
    nextVotes: votes.next,
  };
}
