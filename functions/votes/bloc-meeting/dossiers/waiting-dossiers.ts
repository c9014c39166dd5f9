import { findLateSubmitEnd } from "#functions/nominations/submit/submit-work.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { QueuedNominee } from "#schemas/nominations/queued-nominee.ts";
import { competesForPlace } from "#schemas/rules/intake.rules.ts";
import { competesIn } from "#schemas/rules/registry/cluster.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { belongsToCluster, findBlocReviewerSeat } from "../../session/session-body.rules.ts";
import { maxNomineesPerSession } from "../../session/session-nominations.ts";
import { type BlocInSeason, loadBlocInSeason } from "../meeting-context.ts";

/** Loads a cluster or bloc in a season for one of its members. Throws `NotFound` for anybody else. */
export async function loadOwnBloc(
  deps: Pick<Deps, "registry">,
  viewer: Viewer,
  seasonId: string,
  clusterId: string,
): Promise<BlocInSeason> {
  const { season, bloc } = await loadBlocInSeason(deps, seasonId, clusterId);
  if (!belongsToCluster(viewer, bloc) || season.allianceId !== bloc.allianceId)
    throw new NotFound("The viewer is no member of the requested cluster or bloc in that season");
  return { season, bloc };
}

/** Loads who awaits the vote, up to as many as one vote can list. The index lags, so some may have left. */
export async function loadQueuedNominees(
  { nominations }: Pick<Deps, "nominations">,
  { season, bloc }: BlocInSeason,
): Promise<{ readonly nominees: readonly QueuedNominee[]; readonly isCut: boolean }> {
  const max = maxNomineesPerSession.cluster;
  const loadOwnQueue = async () => {
    const found: QueuedNominee[] = [];
    let cursor: string | undefined;
    // A query also stops after a megabyte of whole rows. One more row shows whether the list is cut.
    do {
      const limit = max + 1 - found.length;
      const page = await nominations.listClusterQueue(season.id, { clusterId: bloc.id, limit, cursor });
      found.push(...page.items);
      cursor = page.next;
    } while (cursor !== undefined && found.length <= max);
    return found;
  };

  // Dossiers that have no cluster yet share one queue, so this cluster's can be anywhere in it.
  const queues = await Promise.all([
    loadOwnQueue(),
    listAllPages((cursor) => nominations.listClusterQueue(season.id, { limit: max, cursor })),
  ]);
  const waiting = queues.flat().filter((one) => competesIn(bloc, one));
  return { nominees: waiting.slice(0, max), isCut: waiting.length > max };
}

/** Pass the stored nomination, because the index of the queue lags. */
export const awaitsVoteOf = ({ season, bloc }: BlocInSeason, nomination: Nomination): boolean =>
  nomination.seasonId === season.id &&
  nomination.state === "in-stage" &&
  nomination.route[nomination.current]?.name === "cluster-vote" &&
  competesIn(bloc, nomination);

/**
 * A bloc's officers are the rivals themselves, so none reads the others' dossiers while her unit can still write its
 * own. In a cluster, another province scores a dossier anyway.
 */
export async function mayReadDossiers(
  deps: Pick<Deps, "clock" | "nominations">,
  viewer: Viewer,
  blocInSeason: BlocInSeason,
): Promise<boolean> {
  const { bloc } = blocInSeason;
  if (bloc.allianceId === undefined || findBlocReviewerSeat(viewer, bloc)) return true;

  const unitIds = bloc.members.filter((id) => findViewerSeat(viewer, ["officer"], id));
  const mayEnter = await Promise.all(unitIds.map((id) => mayStillEnter(deps, id, blocInSeason)));
  return !mayEnter.includes(true);
}

/**
 * After the season's last day a unit starts nothing new. The office may still be typing its papers, and a dossier that
 * has not reached the vote can be returned and rewritten.
 */
async function mayStillEnter(
  { clock, nominations }: Pick<Deps, "clock" | "nominations">,
  unitId: string,
  blocInSeason: BlocInSeason,
): Promise<boolean> {
  const { season } = blocInSeason;
  const listed = await nominations.listCreatedSince(unitId, `${season.year - 1}-01-01`);
  const entered = listed.filter(({ seasonId, award }) => seasonId === season.id && getAward(award).perCluster);
  const own = await nominations.findMany(entered.map(({ id }) => id));

  if (own.some((one) => awaitsVoteOf(blocInSeason, one))) return false;

  const now = clock.now();
  const isLateDraft = (one: Nomination) => one.state === "draft" && findLateSubmitEnd(one, season, now) !== undefined;
  return toLocalDate(now) <= season.closes || own.some((one) => isLateDraft(one) || competesForPlace(one));
}
