import {
  createInspectionBudget,
  defaultInspectionLimits,
  type InspectionBudget,
} from "../../inspection/inspection-budget.ts";

/** The limits on checking one signed file. Both parts throw `InvalidFile` when a limit or the time is exceeded. */
export type CheckBudget = {
  /** For what is read and then dropped, which costs only time. */
  readonly passing: InspectionBudget;
  /** For what stays in memory until the check ends. */
  readonly kept: InspectionBudget;
};

const limits = {
  ...defaultInspectionLimits,
  // The time is read between steps. The rest of the inspection's 4 seconds is left for the step that is under way.
  cpuMs: 2_500,
  inflatedBytes: 64 * 2 ** 20,
};

/** Starts the budget. Everything that it pays for is synchronous, so two checks never hold memory at once. */
export const startCheckBudget = (): CheckBudget => ({
  passing: createInspectionBudget({ ...limits, values: Infinity }),
  kept: createInspectionBudget({ ...limits, values: 500_000 }),
});
