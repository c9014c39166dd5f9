import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findAllianceManagerSeat } from "#functions/platform/pure/permissions.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { awaitsDispatch, isProvincial } from "#schemas/rules/provincial.rules.ts";
import { awaitsVote, lacksCluster } from "#schemas/rules/registry/cluster.rules.ts";
import { isProtectedByVote } from "../lifecycle/chosen.rules.ts";
import type { SessionScope } from "./waiting.rules.ts";

type Progress = Pick<Nomination, "current" | "route" | "state">;

/**
 * Checks whether the desk may reassign the current stage. A vote belongs to its members, and a submission to the body
 * that signs it.
 */
export const canReassignStage = (nomination: Progress): boolean =>
  isInReview(nomination) && !awaitsDispatch(nomination);

export function isInReview({ state, route, current }: Progress): boolean {
  const stage = route[current];
  return state === "in-stage" && stage !== undefined && getStageRule(stage.name).kind === "review";
}

/** `clusterId` follows a change of the blocs only at the next sweep. */
export const lacksBloc = (nomination: ListedNomination): boolean =>
  isProvincial(nomination) && awaitsVote(nomination) && nomination.clusterId === undefined;

/** Before a vote, a dossier that can advance is for its reviewer or its cluster to judge. */
export const isRefusable = (nomination: ListedNomination): boolean =>
  isProtectedByVote(nomination) ||
  lacksBloc(nomination) ||
  lacksCluster(nomination) ||
  // The desk cannot reject in a review that it took over from a province, so it proposes that.
  (isProvincial(nomination) && nomination.holder?.role === "desk") ||
  isBlocked(nomination) ||
  nomination.wait?.voteObstacle === "places" ||
  nomination.route[nomination.current]?.name === "decision";

/** A province's reviewer may refuse only the dossiers of the province's own seasons. */
export const findAwardRefusalSeat = (
  viewer: Viewer | undefined,
  nomination: Pick<Nomination, "allianceId" | "award">,
) => findAllianceManagerSeat(viewer, isProvincial(nomination) ? nomination.allianceId : undefined);

/** Builds a form's idempotency key from the nomination's state, so that a double submit acts once. */
export const nominationFormId = ({ visit, version }: Pick<Nomination, "visit" | "version">): string =>
  `${visit}-${version}`;

/** Returns the body that votes on a nomination in its current stage; empty in any other stage. */
export function votingScopes(nomination: ListedNomination): Omit<SessionScope, "state">[] {
  const { state, route, current, seasonId, clusterId } = nomination;
  const stage = state === "in-stage" ? route[current]?.name : undefined;
  if (stage === "cluster-vote") return [{ seasonId, body: "cluster", clusterId }];
  return stage === "council-vote" ? [{ seasonId, body: "council" }] : [];
}
