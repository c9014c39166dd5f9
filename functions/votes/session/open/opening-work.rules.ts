import {
  aboutStage,
  administratorTakesOver,
  currentStageName,
} from "#functions/nominations/dossier/dossier-work.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { endOfIntake, isIntakeOpen } from "#schemas/rules/intake.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { lacksCluster } from "#schemas/rules/registry/cluster.rules.ts";
import { endOfDay, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { type WaitReason, deskSeat, type Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord, VoteConditions } from "#schemas/work/work-records.ts";
import { mayConfirmMeeting } from "../../bloc-meeting/confirmer.rules.ts";
import { blocsPath, newBlocSessionPath, newMeetingPath } from "../bloc-paths.rules.ts";
import { listOpenableBodies } from "../session-body.rules.ts";

type OpeningKind =
  | "bloc"
  | "blocMeeting"
  | "blocSession"
  | "cluster"
  | "clusterConference"
  | "clusterSession"
  | "councilSession"
  | "noPlace"
  | "sessionForLeader"
  | "takeOver";

/** A vote is opened by the cluster's leader or, for the council, by the desk. */
export function voteOpeningWork(dossier: DossierRecord, now: Instant): Obligation<OpeningKind>[] {
  const { nomination, season, vote } = dossier;
  const { holder, clusterId, since, wait, published } = nomination;
  const stageName = currentStageName(dossier);
  if (stageName === undefined || !season || !vote || !holder) return [];
  const stage = aboutStage(nomination, now);
  const askedAt = [stage.deadline?.askedAt ?? since, published?.until ?? ""].toSorted().at(-1);
  const opening = {
    ...stage,
    deadline: stage.deadline && { ...stage.deadline, askedAt: askedAt ?? since },
    responsible: [holder],
    takesOver: [administratorTakesOver(nomination)],
    blockedBy: stage.blockedBy ?? findVoteWaitReason(nomination, vote, now),
    stalledSince: wait?.extensions?.findLast(({ reason }) => reason === "vote-undecided")?.at,
  };
  const at = (href: string, name: string) => ({ href, group: { key: href, name } });
  const { blocMeeting: meeting } = nomination;
  const own = { ...opening, takesOver: undefined };
  if (meeting && vote.cluster) {
    const { cluster } = vote;
    const mayConfirm = (viewer: Viewer) =>
      !meeting.authorIds.includes(viewer.person.id) && mayConfirmMeeting(viewer, cluster, meeting.authors ?? [], since);
    return [{ ...own, kind: "blocMeeting", ...at(routes.meeting(meeting.id), vote.cluster.name), mayAct: mayConfirm }];
  }
  if (season.allianceId !== undefined) {
    const { cluster: bloc } = vote;
    if (!bloc) return [{ ...own, kind: "bloc", ...at(blocsPath(season), season.name), stalledSince: since }];
    if (wait?.voteObstacle === "places" && !own.blockedBy)
      return [
        { ...own, kind: "noPlace", decides: nomination, ...at(routes.deskNominationRefuse(nomination.id), bloc.name) },
      ];
    return [
      awaitIntake({ ...own, kind: "blocSession", ...at(newBlocSessionPath(season, bloc), bloc.name) }, season, now),
    ];
  }
  const path = `${routes.newSession()}?season=${season.id}&body=`;
  if (stageName === "council-vote")
    return [{ ...opening, kind: "councilSession", ...at(`${path}council`, season.name) }];
  if (lacksCluster(nomination) || clusterId === undefined) {
    const clusters = at(`${routes.registrySection("clusters")}?year=${season.year}`, String(season.year));
    return [{ ...opening, kind: "cluster", ...clusters, stalledSince: since }];
  }
  const { cluster } = vote;
  const mayAct = (viewer: Viewer) => listOpenableBodies(viewer, cluster ? [cluster] : []).length > 0;
  if (cluster && !own.blockedBy && needsConference(nomination, vote, now)) {
    // Nobody takes over, because only the leader may record a conference.
    const conference = { ...own, ...at(newMeetingPath(season, cluster), season.name), mayAct };
    return [awaitIntake({ ...conference, kind: "clusterConference" }, season, now)];
  }

  const desk = {
    seat: deskSeat,
    kind: "sessionForLeader",
    digest: "always",
    ...at(`${path}cluster&cluster=${clusterId}`, `${cluster?.name ?? clusterId}: ${season.name}`),
  } as const;
  const work: Obligation<OpeningKind> = {
    ...opening,
    kind: "clusterSession",
    ...at(`${path}cluster`, season.name),
    takesOver: [desk, ...opening.takesOver],
    mayAct,
    // The reminders are now the desk's. The leader can still open the vote.
    digest: wait?.passedOn ? "never" : "always",
  };
  return [awaitIntake(work, season, now)];
}

/** The vote may be held during intake, but nobody is urged to. The task is news once intake has ended. */
function awaitIntake(work: Obligation<OpeningKind>, season: Season, now: Instant): Obligation<OpeningKind> {
  const intakeEnds = endOfIntake(season);
  if (isIntakeOpen(season, now)) {
    const takesOver = work.takesOver?.map((successor) => ({ ...successor, digest: "never" as const }));
    const days = { intakeEnds, seasonCloses: season.closes };
    return { ...work, ...days, isOptional: true, digest: "never", takesOver, stalledSince: undefined };
  }
  const { deadline } = work;
  const askedAt = endOfDay(intakeEnds);
  return deadline && (deadline.askedAt ?? work.since) < askedAt
    ? { ...work, deadline: { ...deadline, askedAt } }
    : work;
}

function findVoteWaitReason(nomination: ListedNomination, vote: VoteConditions, now: Instant): WaitReason | undefined {
  if (vote.session) return "session";
  // A bloc with too few voters can still decide in a meeting.
  if (lacksCluster(nomination) || isProvincial(nomination) || nomination.blocMeeting) return undefined;
  if (nomination.published && nomination.published.until >= now) return "publication";
  const obstacle = nomination.wait?.voteObstacle;
  if (obstacle === "places") return obstacle;
  if (needsConference(nomination, vote, now)) return undefined;
  return countMissingVoters(vote, now) > 0 ? "voters" : obstacle;
}

/** No ballot can decide it, and its cluster takes no new member. */
function needsConference({ wait }: ListedNomination, vote: VoteConditions, now: Instant): boolean {
  return wait?.voteObstacle === "conference" || (vote.canOnlyMeet === true && countMissingVoters(vote, now) > 0);
}

/** Counts how many more voters a body needs for a secret ballot. */
export function countMissingVoters({ cluster, seats }: VoteConditions, now: Instant): number {
  const voters = seats.filter(
    (seat) =>
      isInForce(seat, toLocalDate(now)) &&
      (cluster
        ? seat.role === "cluster-voter" && cluster.members.includes(seat.organisationId)
        : seat.role === "council-member" || seat.role === "council-chair"),
  );
  return Math.max(0, sessionRules.minVotersForSecrecy - new Set(voters.map(({ personId }) => personId)).size);
}
