import type { PageContext } from "../../platform/pure/page-context.ts";
import { findViewerSeat } from "../../platform/pure/permissions.ts";
import { type SetupState, type SetupTask, buildSetupTasks } from "./setup.rules.ts";

/**
 * Returns whether the viewer is shown the setup checklist: only administrators are, and not in demo
 * mode.
 */
export const canSeeSetupTasks = ({ viewer, demoPeople = "" }: PageContext): boolean =>
  viewer !== undefined &&
  findViewerSeat(viewer, ["administrator"]) !== undefined &&
  demoPeople === "";

/** Returns the setup checklist while any task is unfinished, otherwise an empty list. */
export const pendingSetupChecklist = (
  { viewer, mock, helpLine, operator }: PageContext,
  facts: Omit<SetupState, "helpLine" | "administrator" | "sampleSeal">,
): readonly SetupTask[] => {
  if (!viewer) return [];
  const tasks = buildSetupTasks({
    ...facts,
    administrator: viewer.person,
    helpLine,
    operator,
    sampleSeal: mock,
  });
  return tasks.every(({ done }) => done) ? [] : tasks;
};
