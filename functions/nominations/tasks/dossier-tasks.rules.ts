import type { Decision } from "../../../schemas/decision.ts";
import type { ListedNomination, Nomination } from "../../../schemas/nomination.ts";
import type { Objection } from "../../../schemas/objection.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import {
  draftDeadline,
  nominationDeadline,
  objectionDeadline,
  signatureDeadline,
} from "../../../schemas/rules/deadline.rules.ts";
import type { Stall } from "../../../schemas/stage.ts";
import { addSeconds } from "../../../schemas/values/dates.ts";
import { isFrozen } from "../freeze.rules.ts";
import { lacksSubmission } from "../province-submission/province-submission.rules.ts";
import { excludeFrozen, needsDecisionDraft, type PendingWork } from "../waiting/waiting.rules.ts";
import type { TaskItem, TaskKind } from "./task.rules.ts";

const toItem = (kind: TaskKind, nomination: ListedNomination, now: Instant): TaskItem => ({
  kind,
  subjectId: nomination.id,
  name: nomination.nominee.name,
  award: nomination.award,
  due: nominationDeadline(nomination, now)?.due,
  isPassedOn: kind === "review" && nomination.wait?.extensions?.at(-1)?.reason === "passed-on",
});

const ownPaths = ({ id }: Pick<Nomination, "id">) => ({
  href: `/nominations/${id}`,
  listHref: "/nominations",
});

/** Builds the tasks for dossiers to review and to resubmit, leaving out those on hold. */
export const toHeldTasks = ({ reviews, returned, more }: PendingWork, now: Instant): TaskItem[] => [
  ...excludeFrozen(reviews).map(({ nomination }) => ({
    ...toItem("review", nomination, now),
    hasMore: more,
  })),
  ...excludeFrozen(returned).map(({ nomination }) => ({
    ...toItem("revision", nomination, now),
    ...ownPaths(nomination),
  })),
];

/** How long a draft that missed its season stays listed, since the desk may extend the season. */
const missedDraftDays = 60;

/** Builds the task for a draft, whose deadline is the end of its season. */
export const toDraftTasks = (
  draft: Nomination,
  season: Season | undefined,
  now: Instant,
): TaskItem[] => {
  if (!season) return [];
  const { due, isOverdue } = draftDeadline(draft, season, now);
  if (addSeconds(due, missedDraftDays * 86_400) < now) return [];
  const kind = isOverdue ? "missedDraft" : "draft";
  return [{ ...toItem(kind, draft, now), ...ownPaths(draft), due }];
};

/** Builds the tasks for appraised dossiers that the province's submission must still list. */
export const toSubmissionTasks = (
  appraised: readonly Nomination[],
  allianceIds: readonly string[],
): TaskItem[] =>
  appraised
    .filter((nomination) => allianceIds.includes(nomination.allianceId))
    .filter(lacksSubmission)
    .map(({ id, nominee }) => ({
      kind: "submission",
      subjectId: id,
      name: nominee.name,
      href: "/submissions",
    }));

/** Builds the task for a nomination that waits for a session which the person may open today. */
export const toSessionTask = (
  nomination: ListedNomination,
  season: Season,
  isForLeader: boolean,
  now: Instant,
): TaskItem => {
  const { route, current, clusterId } = nomination;
  const path = `/sessions/new?season=${season.id}&body=`;
  const [kind, href]: [TaskKind, string] =
    route[current]?.name === "council-vote"
      ? ["councilSession", `${path}council`]
      : clusterId === undefined
        ? ["cluster", `/registry/clusters?year=${season.year}`]
        : isForLeader
          ? ["sessionForLeader", `${path}cluster&cluster=${clusterId}`]
          : ["clusterSession", `${path}cluster`];
  return {
    ...toItem(kind, nomination, now),
    href,
    group: href,
    isPassedOn: kind === "sessionForLeader",
    stalledSince: kind === "cluster" ? nomination.since : undefined,
  };
};

/** Builds the desk's tasks for decisions that it has to draft. */
export const toDecisionTasks = (queue: readonly ListedNomination[], now: Instant): TaskItem[] =>
  queue
    .filter((nomination) => needsDecisionDraft(nomination) && !isFrozen(nomination))
    .map((nomination) => ({
      ...toItem("decision", nomination, now),
      href: `/decisions?season=${nomination.seasonId}`,
      group: nomination.seasonId,
    }));

/** Builds the chairman's tasks. */
export const toSignatureTasks = (unfinished: readonly Decision[], now: Instant): TaskItem[] =>
  unfinished
    .filter(({ state }) => state === "waiting")
    .map((decision) => ({
      kind: "sign",
      subjectId: decision.id,
      name: decision.awardees.map(({ nominee }) => nominee.name).join(", "),
      award: decision.award,
      href: "/sign",
      due: signatureDeadline(decision, now).due,
    }));

/** Builds one task per nomination with an unanswered objection. */
export const toObjectionTasks = (
  open: readonly Objection[],
  nominations: readonly Nomination[],
  now: Instant,
): TaskItem[] =>
  [...Map.groupBy(open, ({ nominationId }) => nominationId)].map(([id, [oldest]]) => ({
    kind: "objection",
    subjectId: id,
    name: nominations.find((nomination) => nomination.id === id)?.nominee.name ?? "",
    href: `/desk/nominations/${id}/objections`,
    listHref: "/desk",
    stalledSince: oldest?.at,
    due: oldest && objectionDeadline(oldest.at, now).due,
  }));

/**
 * Builds the task for a dossier that is stuck with someone else. A stall is as old as the last
 * sweep, so the nomination decides whether it is still overdue.
 */
export const toStallTasks = (
  { kind, since }: Stall,
  nomination: Nomination | undefined,
  { isDesk, isAdministrator }: { readonly isDesk: boolean; readonly isAdministrator: boolean },
  now: Instant,
): TaskItem[] => {
  const deadline = nomination && !isFrozen(nomination) && nominationDeadline(nomination, now);
  if (!deadline) return [];
  const toTask = (taskKind: TaskKind): TaskItem => ({
    ...toItem(taskKind, nomination, now),
    href: `/nominations/${nomination.id}`,
    listHref: taskKind === "stalled" ? "/desk" : "/desk?overdue=yes",
  });
  if (isAdministrator && deadline.passedOn?.to === "administrator")
    return [{ ...toTask("takeOver"), isPassedOn: true }];
  const isBlocked =
    ["adrift", "vacant", "recused", "unreached", "short"].includes(kind) ||
    (kind === "no-cluster" && !isDesk);
  if (isBlocked) return [{ ...toTask("stalled"), stalledSince: since }];
  return isDesk && deadline.isOverdue && deadline.party !== "desk" ? [toTask("overdue")] : [];
};
