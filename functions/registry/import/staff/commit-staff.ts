import type { ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { StaffImport } from "#schemas/registry/registry-sheet.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import type { StaffList } from "#schemas/registry/staff-list.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { saveCluster } from "../../clusters/save-cluster.ts";
import { appoint, type AppointDeps, type Appointment } from "../../seats/appoint/appoint.ts";
import { commitSheetForm } from "../preview/commit-form.rules.ts";
import { CommitStaffPage } from "./commit-staff.page.tsx";
import { planStaff, type PlanStaffDeps } from "./plan-staff.ts";

/** Leaves time for the last row and the page before the function's timeout. */
const writeBudgetSeconds = 18;

type CommitStaffDeps = AppointDeps & PlanStaffDeps;
type Plan = Awaited<ReturnType<typeof planStaff>>;
type Authorship = Pick<Appointment, "by" | "formVersion" | "reason">;

/** Resolves to false if a concurrent change has made the step impossible. */
type Step = () => Promise<boolean>;

type RunResult =
  | { readonly outcome: "done" }
  | { readonly outcome: "stale" }
  | { readonly outcome: "paused"; readonly remaining: number };

/**
 * Previews a staff list, and saves it through the use cases of the forms. Each POST compares the list with the registry
 * again, so it continues an interrupted one and repeats nothing.
 */
export async function commitStaff(deps: CommitStaffDeps, request: SignedInRequest, sheet: StaffImport): Promise<Reply> {
  const { pageContext, viewer, method, path, query } = request;
  const deadline = addSeconds(deps.clock.now(), writeBudgetSeconds);
  const seat = findViewerSeat(viewer, ["administrator"]);
  if (!seat) throw new NotFound("Only an administrator can see a staff list");
  if (method === "POST" && sheet.state === "counted") return answerLateForm(deps, request, sheet);

  const lines = await deps.registrySheets.listLines(sheet, query.get("after") ?? undefined);
  return serveForm(request, {
    form: commitSheetForm(pageContext.language, sheet.staff.surnames),
    render: (form) => CommitStaffPage({ sheet, lines, form }),
    save: async ({ reason, surnames = [] }, form) => {
      const props = { sheet, lines, form };
      const showStale = () => htmlReply(pageContext, CommitStaffPage, { ...props, isStale: true }, 409);

      const plan = await planStaff(deps, keepSurnames(sheet, surnames), viewer.person, pageContext.language);
      if (!matchesPreview(plan, sheet)) return showStale();

      if (!hasChanges(plan)) {
        await deps.registrySheets.markStaffSaved(sheet.id);
        return answerLateForm(deps, request, sheet);
      }

      await deps.registrySheets.saveStaffAnswer(sheet.id, hashAnswer(deps, { reason, surnames }));
      const authorship = { by: { person: viewer.person, seat }, reason, formVersion: sheet.id };
      const result = await runSteps(deps, listSteps(deps, plan, authorship), deadline);
      if (result.outcome === "stale") return showStale();
      if (result.outcome === "paused")
        return htmlReply(pageContext, CommitStaffPage, { ...props, remaining: result.remaining });

      await deps.registrySheets.markStaffSaved(sheet.id);
      return path;
    },
  });
}

/** Answers a form that found every row saved. It succeeds only if it repeats the one that saved them. */
function answerLateForm(
  deps: CommitStaffDeps,
  { pageContext, path, form: posted }: SignedInRequest,
  { answerHash, staff }: StaffImport,
): Promise<Reply> {
  const form = commitSheetForm(pageContext.language, staff.surnames).parse(posted);
  const isRepeat = form.values !== undefined && hashAnswer(deps, form.values) === answerHash;
  return answerSettled(pageContext, path, { isRepeat, form });
}

const hashAnswer = ({ hasher }: CommitStaffDeps, { reason, surnames = [] }: ValuesOf<typeof commitSheetForm>): string =>
  hasher(JSON.stringify([reason, surnames.toSorted()]));

const hasChanges = ({ stepHashes, phones }: Plan): boolean => stepHashes.length > 0 || phones.size > 0;

/** The plan may have fewer steps than the preview, because an earlier request has saved some. */
const matchesPreview = (plan: Plan, { staff }: StaffImport): boolean =>
  plan.wrong.length === 0 && plan.stepHashes.every((hash) => staff.stepHashes.includes(hash));

/** Runs the first step, and further ones until the deadline. */
async function runSteps({ clock }: CommitStaffDeps, steps: readonly Step[], deadline: Instant): Promise<RunResult> {
  for (const [index, step] of steps.entries()) {
    if (index > 0 && clock.now() > deadline) return { outcome: "paused", remaining: steps.length - index };
    const isSaved = await step();
    if (!isSaved) return { outcome: "stale" };
  }
  return { outcome: "done" };
}

/** Restores the first word of the names at these addresses, which was dropped as a title but is a surname. */
function keepSurnames({ staff: { list, surnames = [] } }: StaffImport, emails: readonly string[]): StaffList {
  const kept = new Map(surnames.filter(({ email }) => emails.includes(email)).map(({ email, name }) => [email, name]));
  return { ...list, holders: list.holders.map((one) => ({ ...one, name: kept.get(one.email) ?? one.name })) };
}

function listSteps(deps: CommitStaffDeps, plan: Plan, authorship: Authorship): Step[] {
  // All clusters are one step, so that no pause leaves an alliance in two of them.
  const clusterStep = () => saveClusters(deps, plan.clusters, actorFromSeat(authorship.by.seat));
  const phoneSteps = [...plan.phones].map(([personId, phone]) => async () => {
    await deps.registry.savePhone(personId, phone);
    return true;
  });
  const appointmentSteps = plan.appointments.map((appointment) => async () => {
    const { outcome } = await appoint(deps, { ...appointment, ...authorship });
    return outcome === "saved";
  });
  return [clusterStep, ...phoneSteps, ...appointmentSteps];
}

async function saveClusters(deps: CommitStaffDeps, planned: readonly Cluster[], actor: Actor): Promise<boolean> {
  for (const cluster of planned) {
    const isSaved = await retryOnConflict(() => savePlannedCluster(deps, cluster, planned, actor));
    if (!isSaved) return false;
  }
  return true;
}

/** Returns false if the cluster has voted, or if a cluster outside the plan now has one of its members. */
async function savePlannedCluster(
  deps: CommitStaffDeps,
  cluster: Cluster,
  planned: readonly Cluster[],
  actor: Actor,
): Promise<boolean> {
  const yearClusters = await deps.registry.listClusters(cluster.year);
  const unplanned = yearClusters.filter(({ id }) => !planned.some((one) => one.id === id));
  const sharesMember = unplanned.some(({ members }) => members.some((id) => cluster.members.includes(id)));
  if (sharesMember) return false;

  return (await saveCluster(deps, { cluster, yearClusters, actor })) === "saved";
}
