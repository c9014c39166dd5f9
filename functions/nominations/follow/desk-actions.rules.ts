import { getStageRule } from "../../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../../schemas/nomination.ts";

/**
 * Checks whether the desk may reassign the current stage. Only reviews qualify; a vote belongs to
 * its members.
 */
export const canReassignStage = ({
  state,
  route,
  current,
}: Pick<Nomination, "current" | "route" | "state">): boolean => {
  const stage = route[current];
  return state === "in-stage" && stage !== undefined && getStageRule(stage.name).kind === "review";
};

/**
 * Builds a form's idempotency key from the nomination's state, so that a double submit acts once.
 */
export const nominationFormId = ({
  visit,
  version,
}: Pick<Nomination, "visit" | "version">): string => `${visit}-${version}`;
