import * as providers from "#functions/adapters/providers.ts";
import { reconcileNomination } from "#functions/nominations/stages/reconcile-nomination.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { findReminderRefusal } from "#functions/work/stalls/help.rules.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isOwnDeskCase, type Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { buildDeskRows } from "../board/desk-rows.ts";
import { getBoardScope } from "../board/desk.rules.ts";
import { BulkActionPage } from "./bulk-action.page.tsx";
import {
  type SelectedNomination,
  selectionValue,
  canApplyBulkAction,
  maxBulkSelection,
  commonSeatChoices,
  type BulkAction,
  parseBulkAction,
} from "./bulk-action.rules.ts";
import { listReassignableIds, remindOfOverdue } from "./holder-actions.ts";
import { reassignReview, loadReassignmentChoices } from "./reassign-review.ts";
import { reassignForm, type Reassignment, type SeatChoice } from "./reassign.rules.ts";
import { buildOutcomeUrl, sendReminders } from "./remind.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.taskSources,
  providers.stalls,
];

type BulkActionDeps = DepsFrom<typeof dependencies>;

/**
 * Handles bulk actions on nominations that are selected by id (`n`) or by their `holder`. GET previews them; POST
 * applies one action to all. A duplicate submission has no further effect.
 */
export async function handleBulkAction(
  deps: BulkActionDeps,
  { pageContext, viewer, seat, method, query, form }: AuthorisedRequest,
): Promise<Reply> {
  const fields = method === "GET" ? query : form;
  const holder = fields.get("holder");
  const scope = getBoardScope(pageContext);
  if (holder !== null && method === "POST" && form.get("act") === "remind")
    return seeOther(buildOutcomeUrl(await remindOfOverdue(deps, { holder, scope }, seat), form.get("to")));
  const values =
    holder === null
      ? fields.getAll("n").slice(0, maxBulkSelection)
      : await listReassignableIds(deps, { holder, scope }, fields.get("overdue") === "yes");
  if (values.length === 0) return seeOther(`${routes.desk()}?said=none`);
  const chosen = await loadSelection(deps, values, await loadJudge(deps, viewer));
  if (chosen.length === 0) return seeOther(`${routes.desk()}?said=changed`);
  const act = parseBulkAction(form.get("act"));
  const reassignable = act === "reassign" ? chosen.filter((item) => canApplyBulkAction(act, item)) : [];
  const choices = reassignable.length > 0 ? await loadCommonSeats(deps, reassignable) : undefined;
  const parsed = reassignForm(pageContext.language, choices ?? []).parse(form);
  const props = { chosen, choices, formInput: { act }, form: { ...parsed, errors: [] } };
  if (method === "GET") return htmlReply(pageContext, BulkActionPage, props);
  if (!act) return htmlReply(pageContext, BulkActionPage, { ...props, isActMissing: true }, 422);
  // Eligible seats are loaded only once reassignment is chosen, so show the form again with them.
  if (choices && !form.has("to")) return htmlReply(pageContext, BulkActionPage, props);
  const reassignment = parsed.values;
  if (choices && !reassignment) return htmlReply(pageContext, BulkActionPage, { ...props, form: parsed }, 422);

  // Skip nominations that changed after the page was shown, which makes a duplicate submission harmless.
  const unchanged = chosen.filter((item) => values.includes(selectionValue(item)));
  const eligible = unchanged.filter((item) => canApplyBulkAction(act, item));
  const count =
    act === "remind"
      ? (
          await sendReminders(
            deps,
            eligible.map(({ nomination }) => nomination),
            seat,
          )
        ).count
      : (
          await mapInBatches(eligible, (item) => applyBulkAction(deps, item, { act, reassignment, by: seat }), 6)
        ).filter(Boolean).length;
  return seeOther(`${routes.desk()}?said=several&done=${count}&left=${values.length - count}`);
}

async function loadSelection(
  deps: BulkActionDeps,
  values: readonly string[],
  judge: Judge,
): Promise<SelectedNomination[]> {
  const ids = [...new Set(values.map((value) => value.split(" ")[0] ?? ""))];
  const found = (await deps.nominations.findMany(ids)).filter(({ state }) => state !== "closed");
  const [rows, stages, recordedStalls] = await Promise.all([
    buildDeskRows(deps, found, {}),
    deps.nominations.findCurrentStages(found),
    deps.stalls.findMany(ids),
  ]);
  return rows.map((row) => ({
    ...row,
    mayRemind:
      findReminderRefusal(row.wait, undefined, deps.clock.now()) === undefined &&
      !row.wait.eligible.some(({ id }) => id === judge.person.id),
    isOwnCase: isOwnDeskCase(row.nomination, judge),
    stage: stages.find(({ nominationId }) => nominationId === row.nomination.id),
    stall: recordedStalls.find(({ nominationId }) => nominationId === row.nomination.id),
  }));
}

const loadCommonSeats = async (
  deps: BulkActionDeps,
  chosen: readonly SelectedNomination[],
): Promise<readonly SeatChoice[]> =>
  commonSeatChoices(
    await mapInBatches(chosen, async ({ nomination, stage }) =>
      stage ? loadReassignmentChoices(deps, nomination, stage.stage) : [],
    ),
  );

type BulkActionInput = {
  readonly act: Exclude<BulkAction, "remind">;
  readonly reassignment: Reassignment | undefined;
  readonly by: PersonRole;
};

/**
 * Applies the action to one nomination and returns whether it succeeded. A nomination that changed concurrently is
 * skipped.
 */
async function applyBulkAction(
  deps: BulkActionDeps,
  { nomination, stage }: SelectedNomination,
  { act, reassignment, by }: BulkActionInput,
): Promise<boolean> {
  try {
    if (act === "run") {
      await reconcileNomination(deps, { nomination, stage, hasFailed: true });
      await deps.stalls.saveMany([{ nominationId: nomination.id, stall: undefined }]);
      return true;
    }
    if (!stage || !reassignment) return false;
    await reassignReview(deps, nomination, stage, reassignment, by);
    return true;
  } catch (error) {
    if (error instanceof StaleWrite) return false;
    if (act !== "run") throw error;
    // A workflow that still cannot be recovered stays on the board.
    reportFailure(error, {
      metric: "ResumeFailures",
      operation: "Restart workflow",
      recordId: nomination.id,
    });
    return false;
  }
}

export const handler = page({
  name: "handle-bulk-action",
  for: audiences.desk,
  run: inject(dependencies, handleBulkAction),
});
