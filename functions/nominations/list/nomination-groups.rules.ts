import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import type { Id } from "#schemas/primitives.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import { submittedListId } from "../people-list/people-list.rules.ts";
import type { SubmitBar } from "../submit/submit-work.rules.ts";

/** An organisation's nominations, grouped by whether they need its action. */
export type NominationGroups = {
  /** Returned nominations by due date, then drafts, newest first. */
  readonly toDo: readonly ListedNomination[];
  readonly underWay: readonly ListedNomination[];
  readonly ended: readonly ListedNomination[];
};

/** By id, the drafts and returned dossiers on which work would be in vain, and why. */
export type IdleDossiers = ReadonlyMap<Id, SubmitBar | "alreadyHeld">;

type DisplayedState = ListedNomination["state"] | "no-place" | "pressed";

export function displayedState(nomination: ListedNomination): DisplayedState {
  const { state, press } = nomination;
  if (state !== "closed" && isWaiting(press)) return "pressed";
  return lacksPlace(nomination) ? "no-place" : state;
}

/** Groups and sorts an organisation's nominations into to do, under way and ended. Idle ones count as ended. */
export function groupNominations(
  nominations: readonly ListedNomination[],
  idleDossiers: IdleDossiers = new Map(),
): NominationGroups {
  const isIdle = ({ id }: ListedNomination) => idleDossiers.has(id);
  const inStates = (...states: readonly DisplayedState[]) =>
    nominations.filter((nomination) => !isIdle(nomination) && states.includes(displayedState(nomination)));
  const newestFirst = (a: ListedNomination, b: ListedNomination) => (a.updatedAt > b.updatedAt ? -1 : 1);
  return {
    toDo: [
      ...inStates("returned").sort((a, b) => ((a.due ?? "9") < (b.due ?? "9") ? -1 : 1)),
      ...inStates("draft").sort(newestFirst),
    ],
    underWay: inStates("in-stage", "no-place", "pressed").sort((a, b) => ((a.due ?? "9") < (b.due ?? "9") ? -1 : 1)),
    ended: [...inStates("closed"), ...nominations.filter(isIdle)].sort(newestFirst),
  };
}

/**
 * Returns the id of the people list under which a nomination is still shown; undefined once it is handled on its own.
 */
export function currentListId(nomination: ListedNomination): Id | undefined {
  if (nomination.state === "draft") return nomination.listId;
  const isAwarded = awardStanding(nomination).state === "held";
  return nomination.state === "in-stage" || isAwarded ? submittedListId(nomination) : undefined;
}

/** Keeps only the first nomination of each people list, to represent the whole list. */
export const collapseLists = (nominations: readonly ListedNomination[]): readonly ListedNomination[] =>
  nominations.filter((nomination, index) => {
    const listId = currentListId(nomination);
    return listId === undefined || nominations.findIndex((other) => currentListId(other) === listId) === index;
  });
