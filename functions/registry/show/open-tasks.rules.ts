import type { Frame } from "../../platform/pure/page-context.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import { type SetupFacts, type SetupTask, setupTasks } from "./setup.rules.ts";

/** Whether somebody is shown what is left to do: an administrator, unless this is a demonstration. */
export const seesSetup = ({ viewer, demoPeople = "" }: Frame): boolean =>
  viewer !== undefined && seatOf(viewer, ["administrator"]) !== undefined && demoPeople === "";

/** What is still to be done; nothing once all is. */
export const openTasks = (
  { viewer, mock, helpLine }: Frame,
  facts: Omit<SetupFacts, "helpLine" | "reader" | "sampleSeal">,
): readonly SetupTask[] => {
  if (!viewer) return [];
  const tasks = setupTasks({ ...facts, reader: viewer.person, helpLine, sampleSeal: mock });
  return tasks.every(({ done }) => done) ? [] : tasks;
};
