import { aboutNomination } from "#functions/nominations/dossier/dossier-work.rules.ts";
import { findStageTurn } from "#functions/nominations/turn/turn.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { type LateCount, type ListedWork, toTask, type Work } from "#functions/who-may-act/asked/task.rules.ts";
import type { Stall, StallKind } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { sumCounts, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { isClockStopped } from "#schemas/rules/pauses.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { endOfDay } from "#schemas/values/dates.ts";
import { isVoteObstacle } from "#schemas/values/wait.ts";
import { administratorSeat, deskSeat, type Obligation, seatKey } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import type { HeldCount } from "./held-counts.rules.ts";
import { buildStall } from "./stall.rules.ts";
import { formatStallReason } from "./stalls.messages.ts";

/** The stalls that only the desk or an administrator can remove, or must ask a leader to. */
const obstacles: readonly StallKind[] = ["adrift", "vacant", "recused", "unreached", "short", "conference"];

/** The desk and the administrators remove what obstructs a stage. */
export function stallWork(
  dossier: DossierRecord,
  stage: Work | undefined,
  now: Instant,
): Obligation<"stalled" | "undecided">[] {
  const { nomination, stall } = dossier;
  if (isClockStopped(nomination) || nomination.state === "closed") return [];

  const obstacle = findObstacle(dossier, stage);
  const reason = obstacle ?? stall;
  const stalled = { ...describeStalled(dossier, stage), cause: reason && describeCause(reason, dossier, now) };
  const administrators = { ...stalled, responsible: [administratorSeat], digest: "never" } as const;
  const stalledSince = obstacle?.since;
  if (stalledSince !== undefined)
    return [
      // The desk can only reassign a review. An administrator can also appoint, even in their own case.
      { ...stalled, responsible: [deskSeat], stalledSince, decides: stage?.kind === "review" ? nomination : undefined },
      { ...administrators, stalledSince },
    ];

  // For the desk, assigning the cluster or opening another session is the stage's own work.
  const isNotDesk = (viewer: Viewer) => !findViewerSeat(viewer, ["desk"]);
  if (stall?.kind === "no-cluster") return [{ ...administrators, stalledSince: stall.since, mayAct: isNotDesk }];
  if (isProvincial(nomination)) return [];

  const count = toOpenCount(nomination);
  if (count?.mark !== "undecided" || !stage || stage.blockedBy) return [];
  return [
    {
      ...administrators,
      kind: "undecided",
      stalledSince: stage.stalledSince,
      mayAct: (viewer) => isNotDesk(viewer) && !toTask(stage, viewer, now),
      listHref: `${routes.desk()}?season=${count.seasonId}&stage=${count.awaited}`,
      group: { key: `${count.seasonId} ${count.awaited} ${count.clusterId}`, name: "" },
    },
  ];
}

function describeStalled({ nomination }: DossierRecord, stage: Work | undefined) {
  const due = stage?.deadline?.due ?? nomination.due;
  return {
    ...aboutNomination(nomination),
    href: routes.nomination(nomination.id),
    // The digest reports it once, when the holder's deadline passes.
    deadline: due === undefined ? undefined : { due, askedAt: due },
    kind: "stalled",
    listHref: routes.desk(),
  } as const;
}

function findObstacle({ nomination, stall }: DossierRecord, stage: Work | undefined): Stall | undefined {
  if (stall && obstacles.includes(stall.kind)) return stall;
  return isVoteObstacle(stage?.blockedBy) ? buildStall(nomination, stage.blockedBy, nomination.since) : undefined;
}

function describeCause(stall: Stall, dossier: DossierRecord, now: Instant): Work["cause"] {
  const delayed = { ...dossier, turn: findStageTurn(dossier, now) };
  return { vi: formatStallReason(stall, delayed, "vi"), en: formatStallReason(stall, delayed, "en") };
}

export function selectLateWithOthers(counts: readonly HeldCount[], viewer: Viewer): HeldCount[] {
  const ownKeys = viewer.seats.map(seatKey);
  return counts.filter(({ isLate, holder }) => isLate && !ownKeys.includes(holder));
}

/**
 * One row has the total of what is late with other people than the viewer. Each missed day is a task of it, so that the
 * desk's digest reports that day once.
 */
export function overdueWork(late: readonly LateCount[], viewer: Viewer): ListedWork[] {
  const total = sumCounts(late);
  return [...new Set(late.flatMap(({ due }) => due ?? []))].map(endOfDay).map((due) => ({
    kind: "overdue",
    subject: { id: due, name: "" },
    responsible: [deskSeat, administratorSeat],
    since: due,
    deadline: { due },
    href: routes.desk(),
    digest: findViewerSeat(viewer, ["desk"]) ? "always" : "never",
    hasMore: true,
    total,
    lateCounts: late,
  }));
}

/** If only one dossier is late, its task names it and leads to it. */
export function nameLateDossier(work: ListedWork, dossier: DossierRecord, now: Instant): ListedWork {
  const { nomination } = dossier;
  return {
    ...work,
    subject: aboutNomination(nomination).subject,
    cause: describeCause(buildStall(nomination, "overdue", work.since), dossier, now),
    href: routes.nomination(nomination.id),
    hasMore: false,
  };
}
