import { suggestRegistrationYear } from "#functions/campaigns/launch/launch.rules.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { setupMessages } from "#functions/registry/setup/setup.messages.ts";
import { buildClustersTask } from "#functions/registry/setup/setup.rules.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import { getAward, isAwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { buildLegalRegister, listRowsToConfirm } from "#schemas/law/legal-register.rules.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { progressMessages } from "./progress.messages.ts";
import { listSeasonStages } from "./progress.rules.ts";
import type { Step } from "./step.rules.ts";

type PreparationDeps = Pick<Deps, "clock" | "registry">;
type Reader = Pick<PageContext, "language" | "viewer">;

/** Loads what every national season of a year may need. */
export const loadYearPreparation = (deps: PreparationDeps, reader: Reader, year: number): Promise<Step[]> =>
  Promise.all([
    loadClustersStep(deps, reader, year),
    loadPledgesStep(deps, reader, { year }),
    loadLawStep(deps, reader),
  ]).then((steps) => steps.filter((step) => step !== undefined));

/** Loads only what the season's awards need. */
export async function loadSeasonPreparation(deps: PreparationDeps, reader: Reader, season: Season): Promise<Step[]> {
  const hasVote = listSeasonStages(season).includes("cluster-vote");
  if (season.allianceId !== undefined) return hasVote ? [await loadBlocsStep(deps, reader, season)] : [];
  const awards = season.awards.filter(isAwardCode);
  const needsPledge =
    season.kind === "annual" && season.requiresPledge !== false && awards.some((award) => getAward(award).pledged);
  const [clusters, pledges, law] = await Promise.all([
    hasVote ? loadClustersStep(deps, reader, season.year) : undefined,
    needsPledge ? loadPledgesStep(deps, reader, season) : undefined,
    awards.some(isNationalAward) ? loadLawStep(deps, reader) : undefined,
  ]);
  // A pledge is checked when a dossier is submitted, so opening the registration after intake changes nothing.
  const isTooLate = pledges?.state !== "done" && season.closes < toLocalDate(deps.clock.now());
  return [clusters, isTooLate ? undefined : pledges, law].filter((step) => step !== undefined);
}

type PreparationTask = {
  readonly name: "blocs" | "clusters" | "law" | "pledges";
  readonly isDone: boolean;
  readonly href: string;
  /** The viewer may look, but somebody else must act. */
  readonly isOthers?: boolean;
  readonly hint?: string | undefined;
};

function toStep({ language, viewer }: Reader, { name, isDone, href, hint, isOthers }: PreparationTask): Step {
  const { title, button } = progressMessages[language].preparation[name];
  if (name !== "blocs" && !findDeskSeat(viewer)) return { title, hint, state: isDone ? "done" : "undone" };
  if (isDone || isOthers) return { title, hint, href, state: isDone ? "done" : "undone" };
  return { title, hint, href, state: "yours", next: { kind: "own", title, button: { text: button, href } } };
}

async function loadClustersStep({ clock, registry }: PreparationDeps, reader: Reader, year: number): Promise<Step> {
  const day = toLocalDate(clock.now());
  const [clusters, alliances, voters] = await Promise.all([
    registry.listClusters(year),
    registry.listAlliances(),
    registry.listSeatsByRole("cluster-voter", day),
  ]);
  // Reviewers matter only outside the clusters, and would take an eighth of a page's reads.
  const isAnyOutside = alliances.some(
    (alliance) => isInForce(alliance, day) && !clusters.some(({ members }) => members.includes(alliance.id)),
  );
  const seats = [...voters, ...(isAnyOutside ? await registry.listSeatsByRole("reviewer", day) : [])];

  const {
    done,
    href,
    coverage,
    lacking = [],
    outside = [],
  } = buildClustersTask({ day, year, clusters, alliances, seats });
  const messages = setupMessages[reader.language];
  const covered = coverage && messages.coverage(year, coverage.inClusters, coverage.all);
  const outsideHint = outside.length > 0 ? messages.outside(outside) : undefined;
  const gap = lacking.length > 0 ? messages.lacking(lacking) : outsideHint;

  // Only an administrator can appoint a leader's voter.
  const ownHref = findViewerSeat(reader.viewer, ["administrator"]) && href;
  return toStep(reader, {
    name: "clusters",
    isDone: done,
    isOthers: ownHref === undefined && lacking.length > 0 && outside.length === 0,
    href: ownHref ?? `${routes.registrySection("clusters")}?year=${year}`,
    hint: clusters.length > 0 ? (gap ?? covered) : covered,
  });
}

async function loadPledgesStep(
  { clock, registry }: PreparationDeps,
  reader: Reader,
  { year, campaignId }: Pick<Season, "campaignId" | "year">,
): Promise<Step | undefined> {
  const opened = (await registry.listCampaignYears()).find(
    (one) => one.year === year && one.campaignId === (campaignId ?? one.campaignId),
  );
  // A pledge is made for the year ahead: the form offers the next year by now, and refuses one that has ended.
  if (!opened && year < suggestRegistrationYear(toLocalDate(clock.now()))) return undefined;
  return toStep(reader, {
    name: "pledges",
    isDone: opened !== undefined,
    href: opened ? `${routes.campaigns()}?year=${opened.id}` : `${routes.newCampaign()}?year=${year}`,
    hint: opened ? undefined : progressMessages[reader.language].preparation.pledges.missing(year),
  });
}

async function loadLawStep({ clock, registry }: PreparationDeps, reader: Reader): Promise<Step> {
  const register = buildLegalRegister(await registry.listLegalChanges());
  const { length } = listRowsToConfirm(register, toLocalDate(clock.now()));
  const hint = length > 0 ? progressMessages[reader.language].preparation.law.missing(length) : undefined;
  return toStep(reader, { name: "law", isDone: length === 0, href: routes.registryLaw(), hint });
}

async function loadBlocsStep({ registry }: PreparationDeps, reader: Reader, season: Season): Promise<Step> {
  const isDone = (await registry.listClusters(season.year, season.allianceId)).length > 0;
  const hint = isDone ? undefined : progressMessages[reader.language].preparation.blocs.missing(season.year);
  return toStep(reader, { name: "blocs", isDone, href: blocsPath(season), hint });
}
