import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { canBeLate, isVoting } from "#functions/seasons/progress/progress.rules.ts";
import { loadOpenSilentVotes } from "#functions/votes/turnout/load-silent-votes.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { WaitingCount } from "#schemas/nominations/stage.ts";
import type { RoleName, Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { ForecastPage, type HolderNameResolver } from "./forecast.page.tsx";
import { forecastLateNominations, hasEnoughHistory, topLateHolders } from "./forecast.rules.ts";
import { seasonMessages } from "./season.messages.ts";

/** Number of coming due days shown in the forecast, after those that have passed. */
const maxForecastDays = 10;

const roleByStage: Readonly<Record<Exclude<WaitingCount["awaited"], "revision">, RoleName>> = {
  "province-review": "reviewer",
  "cluster-vote": "cluster-voter",
  appraisal: "desk",
  "council-vote": "desk",
  decision: "chairman",
  dispatch: "desk",
};

/** Shows which dossiers of one season, of a year or of all will probably be late. */
export async function showForecast(
  deps: Pick<Deps, "clock" | "registry" | "reportSums" | "taskSources">,
  pageContext: PageContext,
  scope: { readonly season: Season | undefined; readonly year: number | undefined },
  counts: readonly HeldCount[],
): Promise<Reply> {
  const { clock, registry, reportSums } = deps;
  const waiting = counts.filter(canBeLate);
  const allSilent = counts.some(isVoting) ? await loadOpenSilentVotes(deps) : [];
  const silentVotes = allSilent.filter(({ sessionId }) => counts.some(({ holder }) => holder === sessionId));

  const today = toLocalDate(clock.now());
  const year = Number(today.slice(0, 4));
  const history = (await Promise.all([year - 1, year].map((one) => reportSums.listStageSums(String(one))))).flat();
  const days = hasEnoughHistory(history) ? forecastLateNominations(waiting, history, today) : undefined;
  const late = days?.slice(0, days.filter(({ due }) => due < today).length + maxForecastDays);

  const placeIds = (late ?? []).flatMap((day) => topLateHolders(day).map(({ placeId }) => placeId));
  const [holders, places] = await Promise.all([
    registry.listNonOfficerHolders(today, ({ organisationId }) => placeIds.includes(organisationId)),
    registry.findOrganisations([...new Set(placeIds)]),
  ]);
  const nameOf: HolderNameResolver = ({ awaited, placeId }) => {
    const name = places.find(({ id }) => id === placeId)?.name ?? placeId;
    if (awaited === "revision") return { name: seasonMessages[pageContext.language].late.units(name), people: [] };
    const people = holders.filter(({ role }) => role.organisationId === placeId && role.role === roleByStage[awaited]);
    return { name, people: people.map(({ person }) => person.name) };
  };

  return htmlReply(pageContext, ForecastPage, { ...scope, late, silentVotes, today, nameOf });
}
