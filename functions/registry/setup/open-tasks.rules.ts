import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { buildProvinceTasks, type ProvinceSetup } from "./province-setup.rules.ts";
import { type SetupState, type SetupTask, buildSetupTasks } from "./setup.rules.ts";

/** Returns whether the viewer is shown the setup checklist: only administrators are, and not in demo mode. */
export const canSeeSetupTasks = ({ viewer, demoPeople = "" }: PageContext): boolean =>
  viewer !== undefined && findViewerSeat(viewer, ["administrator"]) !== undefined && demoPeople === "";

/** Returns the setup checklist while any task is unfinished, otherwise an empty list. */
export function pendingSetupChecklist(
  { viewer, mock, helpLine, operator }: PageContext,
  facts: Omit<SetupState, "helpLine" | "administrator" | "sampleSeal">,
  province: ProvinceSetup | undefined,
): readonly SetupTask[] {
  if (!viewer) return [];
  const state = {
    ...facts,
    administrator: viewer.person,
    helpLine,
    operator,
    sampleSeal: mock,
  };
  const tasks = province ? buildProvinceTasks(state, province) : buildSetupTasks(state);
  return tasks.every(({ done }) => done) ? [] : tasks;
}
