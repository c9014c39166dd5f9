import type { StallKind } from "../../../schemas/nominations/stage.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { toOpenCount } from "../../../schemas/rules/open-counts.rules.ts";
import { isProvincial } from "../../../schemas/rules/provincial.rules.ts";
import { isVoteObstacle } from "../../../schemas/values/wait.ts";
import { administratorSeat, deskSeat, type Obligation } from "../../../schemas/work/obligation.ts";
import type { DossierRecord } from "../../../schemas/work/work-records.ts";
import { aboutNomination } from "../../nominations/dossier/dossier-work.rules.ts";
import { isFrozen } from "../../nominations/eligibility/freeze.rules.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findViewerSeat } from "../../platform/pure/permissions.ts";
import type { Work } from "../kinds.rules.ts";
import { isLate, toTask } from "../task.rules.ts";
import { isWithinGrace } from "./stall.rules.ts";

/** The stalls that only the desk or an administrator can remove. */
const obstacles: readonly StallKind[] = ["adrift", "vacant", "recused", "unreached", "short"];

/** The desk and the administrators remove what obstructs a stage, and the desk chases a late one. */
export function stallWork(
  { nomination, stall }: DossierRecord,
  stage: Work | undefined,
  now: Instant,
): Obligation<"overdue" | "stalled" | "undecided">[] {
  if (isFrozen(nomination) || nomination.state === "closed") return [];
  const due = stage?.deadline?.due ?? nomination.due;
  const request = {
    ...aboutNomination(nomination),
    href: routes.nomination(nomination.id),
    // The digest reports it once, when the holder's deadline passes.
    deadline: due === undefined ? undefined : { due, askedAt: due },
  };
  const stalledSince =
    stall && obstacles.includes(stall.kind)
      ? stall.since
      : isVoteObstacle(stage?.blockedBy)
        ? nomination.since
        : undefined;
  const stalled = { ...request, kind: "stalled", listHref: routes.desk() } as const;
  const administrators = { ...stalled, responsible: [administratorSeat], digest: "never" } as const;
  if (stalledSince !== undefined)
    return [
      { ...stalled, responsible: [deskSeat], stalledSince },
      { ...administrators, stalledSince },
    ];
  // For the desk, assigning the cluster or opening another session is the stage's own work.
  const isNotDesk = (viewer: Viewer) => !findViewerSeat(viewer, ["desk"]);
  if (stall?.kind === "no-cluster") return [{ ...administrators, stalledSince: stall.since, mayAct: isNotDesk }];
  if (isProvincial(nomination)) return [];
  const count = toOpenCount(nomination);
  const work: Obligation<"overdue" | "undecided">[] = [];
  if (count?.mark === "undecided" && stage && !stage.blockedBy)
    work.push({
      ...administrators,
      kind: "undecided",
      stalledSince: stage.stalledSince,
      mayAct: (viewer) => isNotDesk(viewer) && !toTask(stage, viewer, now),
      listHref: `${routes.desk()}?season=${count.seasonId}&stage=${count.awaited}`,
      group: { key: `${count.seasonId} ${count.awaited} ${count.clusterId}`, name: "" },
    });
  if (!stage || !isLate(stage, now) || stage.deadline?.party === "desk") return work;
  if (isWithinGrace(nomination.wait?.remindedAt?.at(-1), now)) return work;
  return [
    ...work,
    {
      ...request,
      kind: "overdue",
      responsible: [deskSeat],
      mayAct: (viewer) => !toTask(stage, viewer, now),
      listHref: `${routes.desk()}?overdue=yes`,
    },
  ];
}
