import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Campaign, Cluster, PersonRole } from "../../../schemas/registry.ts";
import { nominationDeadline } from "../../../schemas/rules/deadline.rules.ts";
import { isInForce, toLocalDate } from "../../../schemas/values/dates.ts";
import { classifyUrgency, type PendingStage } from "./waiting.rules.ts";

/**
 * A task other than a review, such as opening a session, that the daily digest lists. It is done
 * after signing in.
 */
export type DigestTask = {
  readonly title: string;
  readonly path: string;
  /** When it became possible. */
  readonly since: Instant;
  readonly due?: Instant | undefined;
  readonly reminders: readonly Instant[];
};

/** What a daily digest reports. */
export type DigestNews = Readonly<Record<"late" | "due" | "fresh", readonly PendingStage[]>> & {
  readonly tasks: readonly DigestTask[];
  /** Whether anything justifies sending a digest. */
  readonly hasNews: boolean;
};

/**
 * Selects what is new, or has had a reminder fall due, since the last digest. A return never counts
 * as new, because the cooperative was emailed immediately.
 */
export const selectDigestNews = (
  pending: readonly PendingStage[],
  allTasks: readonly DigestTask[],
  lastDigestAt: Instant,
  now: Instant,
): DigestNews => {
  const isUnreported = (at: Instant) => lastDigestAt < at && at <= now;
  const reported = pending.filter(({ nomination, stage }) => {
    const { askedAt = nomination.since, reminders = [] } =
      nominationDeadline(nomination, now) ?? {};
    const isNew = stage.kind === "review" && askedAt > lastDigestAt;
    return isNew || reminders.some(isUnreported);
  });
  const withUrgency = (urgency: ReturnType<typeof classifyUrgency>) =>
    reported.filter((item) => classifyUrgency(item, now) === urgency);
  const tasks = allTasks.filter(
    ({ since, reminders }) => since > lastDigestAt || reminders.some(isUnreported),
  );
  return {
    late: withUrgency("late"),
    due: withUrgency("due"),
    fresh: withUrgency("open"),
    tasks,
    hasNews: reported.length + tasks.length > 0,
  };
};

/** Builds one task for a queue of nominations. The one that has waited longest sets its reminders. */
export const toQueueTask = (
  title: string,
  path: string,
  [first]: readonly ListedNomination[],
  now: Instant,
): DigestTask[] => {
  const deadline = first && nominationDeadline(first, now);
  if (!deadline) return [];
  const { askedAt, due, reminders } = deadline;
  const publishedUntil = first.published?.until ?? "";
  const since = askedAt < publishedUntil && publishedUntil < now ? publishedUntil : askedAt;
  return [{ title, path, since, due, reminders }];
};

/** What decides whether a season's votes can be opened today. */
export type VoteConditions = {
  readonly campaign: Campaign | undefined;
  readonly seats: readonly PersonRole[];
  readonly now: Instant;
};

/**
 * Checks that a nomination's objection period is over, its campaign is in force, and the cluster,
 * or else the council, has enough voters for a secret ballot.
 */
export const isReadyForVote = (
  nomination: Pick<ListedNomination, "published">,
  cluster: Cluster | undefined,
  { campaign, seats, now }: VoteConditions,
): boolean => {
  const voters = seats.filter(({ role, organisationId }) =>
    cluster
      ? role === "cluster-voter" && cluster.members.includes(organisationId)
      : role === "council-member" || role === "council-chair",
  );
  return (
    isInVotingPeriod(nomination, campaign, now) &&
    new Set(voters.map(({ personId }) => personId)).size >= sessionRules.minVotersForSecrecy
  );
};

/** Whether a nomination's publication has ended and its campaign is running. */
const isInVotingPeriod = (
  { published }: Pick<ListedNomination, "published">,
  campaign: VoteConditions["campaign"],
  now: Instant,
): boolean =>
  (published === undefined || published.until < now) &&
  campaign !== undefined &&
  isInForce(campaign, toLocalDate(now));
