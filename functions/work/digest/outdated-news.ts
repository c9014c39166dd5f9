import { findEntrySeat } from "#functions/earlier-awards/earlier-award.rules.ts";
import { movedNoticePrefix } from "#functions/nominations/dossier/notices.mails.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { canReadNomination, findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { maySeeSession } from "#functions/votes/session/session-body.rules.ts";
import type { TaskRow } from "#functions/who-may-act/asked/task.rules.ts";
import type { Mail, MailRecord } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findButtonUrl } from "./held-notices.mails.ts";

type NewsDeps = Pick<Deps, "clock" | "nominations" | "publicUrl" | "registry" | "taskSources">;

/** Selects the held emails that are for a seat which was left, or whose news was undone or answered since. */
export async function selectOutdatedNews(
  deps: NewsDeps,
  viewer: Viewer,
  held: readonly MailRecord[],
  rows: readonly TaskRow[] = [],
): Promise<readonly MailRecord[]> {
  if (held.length === 0) return [];
  // A deputy is not in the registry, and never had a seat.
  if (viewer.seats.length === 0) return (await deps.registry.findPerson(viewer.person.id)) ? held : [];
  const doubtful = findDeskSeat(viewer) ? held.filter(({ kind }) => kind === "earlier-award-asked") : held;
  const opens = await mapInBatches(doubtful, ({ waiting }) => isCurrent(deps, viewer, waiting));
  const reviews = rows.flatMap(({ tasks }) => tasks).filter(({ kind }) => kind === "review");
  const movedBack = held.filter(({ id }) =>
    reviews.some(({ subject }) => id.startsWith(movedNoticePrefix(subject.id))),
  );
  return [...doubtful.filter((_, index) => !opens[index]), ...movedBack];
}

async function isCurrent(deps: NewsDeps, viewer: Viewer, mail?: Mail): Promise<boolean> {
  const { nominations, publicUrl, registry, taskSources } = deps;
  const path = (mail && findButtonUrl(mail, publicUrl))?.slice(publicUrl.length) ?? "";
  const id = path.slice(path.lastIndexOf("/") + 1);
  // A viewer who may read one of the notice's dossiers may also open its decision in the register.
  const awardeeId = path.startsWith(`${routes.awards()}?`) ? mail?.result?.nominationIds[0] : undefined;
  if (awardeeId !== undefined || path === routes.nomination(id)) {
    const nomination = await nominations.find(awardeeId ?? id);
    // The digest's subject would count the award, although its own notice says that it is lost.
    const isLost = nomination?.voidedGrantId !== undefined && mail?.result?.outcome === "awarded";
    return !nomination || (canReadNomination(viewer, nomination) && !isLost);
  }
  if (path === routes.session(id)) {
    const session = await taskSources.findSessionHead(id);
    const season = session && (await registry.findSeason(session.seasonId));
    if (!session || !season) return true;
    const cluster = session.clusterId && (await registry.findCluster(session.clusterId, season.year));
    return maySeeSession(viewer, session, cluster ? [cluster] : []);
  }
  // Data format 8 held notices to reviewers that link a decision's list of awardees.
  const isForReviewers = path === routes.decisionAwardeesSheet(path.split("/")[2] ?? "");
  if (isForReviewers) return findViewerSeat(viewer, ["reviewer"]) !== undefined;
  return path === routes.earlierAward(id) ? isEntryCurrent(deps, viewer, id, mail) : path !== routes.desk();
}

async function isEntryCurrent(deps: NewsDeps, viewer: Viewer, id: string, mail?: Mail): Promise<boolean> {
  const { clock, registry, taskSources } = deps;
  const entry = await taskSources.findEarlierAwardById(id);
  const unit = entry && (await registry.findOrganisation(entry.organisationId));
  if (!unit || (mail?.kind === "earlier-award-asked" && entry.state !== "waiting")) return false;
  if (mail?.id.startsWith(`${id}-confirmed-`) && entry.state === "withdrawn") return false;
  const alliance = await registry.findAllianceByProvince(unit.province, toLocalDate(clock.now()));
  // A unit that ended before a merger keeps its former province, and any reviewer may be of the successor.
  const allianceId = alliance?.id ?? findViewerSeat(viewer, ["reviewer"])?.organisationId;
  return findEntrySeat(viewer, { unit, allianceId }) !== undefined;
}
