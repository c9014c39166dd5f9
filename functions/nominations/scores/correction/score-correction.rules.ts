import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findAllianceManagerSeat } from "#functions/platform/pure/permissions.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { awaitsVote } from "#schemas/rules/registry/cluster.rules.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";

export type ProposedScore = NonNullable<Nomination["proposedScore"]>;

/** Why a score cannot be corrected. */
export type ScoreLock = "not-waiting" | "vote" | "meeting";

/** A bloc's votes and sent meeting records in a season. */
export type BlocHistory = {
  readonly sessions: readonly Pick<Session, "cancelled" | "candidates" | "state">[];
  readonly meetings: readonly Pick<BlocMeeting, "entries">[];
};

/** Without its bloc's history, it finds only the locks that the nomination's own record shows. */
export function findScoreLock(
  nomination: ListedNomination,
  { sessions, meetings }: BlocHistory = { sessions: [], meetings: [] },
): ScoreLock | undefined {
  const { id, appraisedScore, blocMeeting, wait, eventKinds = [] } = nomination;
  if (!isProvincial(nomination) || appraisedScore === undefined) return "not-waiting";
  const isListed = ({ nominationId }: { readonly nominationId: string }) => nominationId === id;

  // A vote that was cancelled before its first ballot has shown nothing.
  const held = sessions.filter(({ state, cancelled }) => state !== "cancelled" || cancelled?.cast !== undefined);
  if (eventKinds.includes("undecided") || held.some(({ candidates }) => candidates.some(isListed))) return "vote";

  const wasInMeeting = blocMeeting !== undefined || wait?.returnedMeetingId !== undefined;
  if (wasInMeeting || meetings.some(({ entries }) => entries.some(isListed))) return "meeting";

  return awaitsVote(nomination) ? undefined : "not-waiting";
}

/** The writer of a dossier may not appraise it, so she may not change its score either. */
const isWriter = ({ writing }: ListedNomination, person: Person): boolean => writing?.personId === person.id;

/** Returns the seat in which a person may correct a score, unless the dossier is her own case. */
export function findScoreCorrectorSeat(viewer: Viewer, nomination: ListedNomination): PersonRole | undefined {
  return isWriter(nomination, viewer.person) ? undefined : findAllianceManagerSeat(viewer, nomination.allianceId);
}

/** Whether a holder of such a seat counts as the second person of the waiting correction. */
export function isSecondScorer(nomination: ListedNomination, person: Person): boolean {
  const { proposedScore } = nomination;
  if (!proposedScore || isWriter(nomination, person)) return false;
  return areIndependent(proposedScore.by, person, proposedScore.at);
}

/** Selects the nominations for whose score a bloc's vote or meeting must wait. */
export const selectAwaitingScore = <Item extends ListedNomination>(nominations: readonly Item[]): Item[] =>
  nominations.filter(({ proposedScore }) => proposedScore !== undefined);

/** Finds the oldest of these corrections that keeps a nomination's bloc from voting or meeting. */
export function findBlocCorrection(
  { seasonId, clusterId }: ListedNomination,
  corrected: readonly ListedNomination[],
): ListedNomination | undefined {
  if (clusterId === undefined) return undefined;

  const proposedAt = ({ proposedScore }: ListedNomination) => proposedScore?.at ?? "";
  return corrected
    .filter((one) => one.seasonId === seasonId && one.clusterId === clusterId)
    .toSorted((a, b) => proposedAt(a).localeCompare(proposedAt(b)))[0];
}
