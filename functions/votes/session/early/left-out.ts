import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { isOnList } from "#functions/nominations/stages/waiting.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { competesForPlace } from "#schemas/rules/intake.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { awaitsVote, clusterSeat } from "#schemas/rules/registry/cluster.rules.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { buildLeftOutMail } from "../open/deferred.mails.ts";

/** Loads the running vote that gives away the places for which a dossier competes, if that is not on its list. */
export async function loadMissedVote(
  { registry, sessions }: Pick<Deps, "registry" | "sessions">,
  nomination: Nomination,
): Promise<SessionSummary | undefined> {
  if (!competesForPlace(nomination) || nomination.blocMeeting) return undefined;
  const running = (await sessions.listUnfinished(isProvincial(nomination) ? undefined : "national")).filter(
    (one) => one.seasonId === nomination.seasonId && one.flagPlaces !== undefined,
  );
  const isListed = (one: SessionSummary) => one.clusterId === nomination.clusterId && isOnList(one, nomination);
  const isAtVote = awaitsVote(nomination) || nomination.state === "returned";
  if (running.length === 0 || (isAtVote && running.some(isListed))) return undefined;
  // A dossier in review has no cluster yet.
  const season = await registry.findSeason(nomination.seasonId);
  const { clusterId } = clusterSeat(
    season ? await registry.listClusters(season.year, season.allianceId) : [],
    nomination,
  );
  return running.find((one) => one.clusterId === clusterId);
}

/** Emails the officers of the rivals that an early vote names. Idempotent. */
export async function notifyLeftOut(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  vote: BlocMeeting | Session,
): Promise<void> {
  const ids = vote.early?.rivals.map(({ nominationId }) => nominationId) ?? [];
  const rivals = ids.length === 0 ? [] : await deps.nominations.findMany(ids);
  const mails = await mapInBatches(rivals.filter(competesForPlace), (rival) =>
    buildMailsForOfficers(deps, rival, (facts) => buildLeftOutMail(facts, vote)),
  );
  await deps.mailer.send(...mails.flat());
}
