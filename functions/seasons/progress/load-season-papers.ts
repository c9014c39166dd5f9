import { loadMergedAlliances } from "#functions/nominations/eligibility/load-lineages.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { compareDecisionNumbers } from "#schemas/rules/decisions/decision-number.rules.ts";
import { getStandingNumber } from "#schemas/submissions/province-submission.ts";
import { hasPapers } from "./progress.rules.ts";
import type { SeasonFacts } from "./step.rules.ts";

/** Loads a season's signed papers, also those of merged alliances, and counts what they were granted. */
export async function loadSeasonPapers(
  deps: Pick<Deps, "awardRegister" | "clock" | "registry" | "submissions">,
  season: Season,
): Promise<Pick<SeasonFacts, "granted" | "papers">> {
  if (!hasPapers(season)) return { papers: [], granted: 0 };
  const own = season.allianceId === undefined ? undefined : await deps.registry.findOrganisation(season.allianceId);
  const alliances = own
    ? [own, ...(await loadMergedAlliances(deps, own))]
    : [{ id: nationalAllianceId, province: nationalProvince }];
  const papers = (await Promise.all(alliances.map(({ id }) => deps.submissions.listSigned(id, season)))).flat();
  // One list of giấy khen has more entries than a page may read, so the table counts them.
  const granted = await deps.awardRegister.countGrants(
    season.year,
    alliances.map(({ province }) => province),
    papers.map(({ id }) => id),
  );
  const latestFirst = papers.toSorted((first, second) => {
    const [a, b] = [getStandingNumber(first), getStandingNumber(second)];
    return b.date.localeCompare(a.date) || compareDecisionNumbers(b.number ?? 0, a.number ?? 0);
  });
  return { papers: latestFirst, granted };
}
