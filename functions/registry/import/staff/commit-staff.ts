import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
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

/**
 * Previews a staff list, and saves it through the use cases of the forms. Each POST compares the list with the registry
 * again, so it continues an interrupted one and repeats nothing.
 */
export async function commitStaff(deps: CommitStaffDeps, request: SignedInRequest, sheet: StaffImport): Promise<Reply> {
  const { pageContext, viewer, method, path, query } = request;
  const deadline = addSeconds(deps.clock.now(), writeBudgetSeconds);
  const seat = findViewerSeat(viewer, ["administrator"]);
  if (!seat) throw new NotFound("Only an administrator can see a staff list");
  if (method === "POST" && sheet.state === "counted") return seeOther(path);
  const lines = await deps.registrySheets.listLines(sheet, query.get("after") ?? undefined);
  return serveForm(request, {
    form: commitSheetForm(pageContext.language, sheet.staff.surnames),
    render: (form) => CommitStaffPage({ sheet, lines, form }),
    save: async ({ reason, surnames = [] }, form) => {
      const props = { sheet, lines, form };
      const refuse = () => htmlReply(pageContext, CommitStaffPage, { ...props, isStale: true }, 409);
      const plan = await planStaff(deps, keepSurnames(sheet, surnames), viewer.person, pageContext.language);
      const wasShown = plan.stepHashes.every((hash) => sheet.staff.stepHashes.includes(hash));
      if (plan.wrong.length > 0 || !wasShown) return refuse();
      const by = { person: viewer.person, seat };
      const steps = listSteps(deps, plan, { by, reason, formVersion: sheet.id });
      for (const [index, run] of steps.entries()) {
        if (index > 0 && deps.clock.now() > deadline)
          return htmlReply(pageContext, CommitStaffPage, {
            ...props,
            remaining: steps.length - index,
          });
        if (!(await run())) return refuse();
      }
      await deps.registrySheets.markStaffSaved(sheet.id);
      return path;
    },
  });
}

function keepSurnames({ staff: { list, surnames = [] } }: StaffImport, emails: readonly string[]): StaffList {
  const kept = new Map(surnames.filter(({ email }) => emails.includes(email)).map(({ email, name }) => [email, name]));
  return { ...list, holders: list.holders.map((one) => ({ ...one, name: kept.get(one.email) ?? one.name })) };
}

/** A step returns false if a concurrent change has made it impossible. */
function listSteps(deps: CommitStaffDeps, plan: Plan, authorship: Authorship): (() => Promise<boolean>)[] {
  const actor = actorFromSeat(authorship.by.seat);
  const savePlannedCluster = async (cluster: Cluster) => {
    const yearClusters = await deps.registry.listClusters(cluster.year);
    const hasRival = yearClusters
      .filter(({ id }) => !plan.clusters.some((planned) => planned.id === id))
      .some(({ members }) => members.some((id) => cluster.members.includes(id)));
    return !hasRival && (await saveCluster(deps, { cluster, yearClusters, actor })) === "saved";
  };
  return [
    // One step, so that no pause leaves an alliance in two clusters.
    async () => {
      for (const cluster of plan.clusters)
        if (!(await retryOnConflict(() => savePlannedCluster(cluster)))) return false;
      return true;
    },
    ...[...plan.phones].map(([personId, phone]) => async () => {
      await deps.registry.savePhone(personId, phone);
      return true;
    }),
    ...plan.appointments.map((appointment) => async () => {
      const { outcome } = await appoint(deps, { ...appointment, ...authorship });
      return outcome === "saved";
    }),
  ];
}
