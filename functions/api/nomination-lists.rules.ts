import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findOwnerSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";

export const listNames = ["own", "waiting", "open", "all"] as const;
export type ListName = (typeof listNames)[number];

/**
 * Returns the requested list, or the caller's default list if none was requested. Throws `Forbidden` if the caller has
 * no role for it.
 */
export function resolveList(viewer: Viewer, requested: ListName | undefined): ListName {
  const allowed = listAllowed(viewer);
  const list = requested === undefined ? allowed[0] : allowed.find((name) => name === requested);
  if (list === undefined)
    throw new Forbidden(
      "The list `own` is for officers and `waiting` for reviewers. `open`, `all` and `stalled` are for the desk and administrators",
    );
  return list;
}

/** Chooses the first of the caller's lists that has a nomination, or else her default list. */
export function chooseListOf(viewer: Viewer, nomination: ListedNomination | undefined): ListName {
  const first = nomination && listAllowed(viewer).find((list) => isInList(list, viewer, nomination));
  return resolveList(viewer, first);
}

export function isInList(list: ListName, viewer: Viewer, nomination: ListedNomination): boolean {
  const { holder, state } = nomination;
  switch (list) {
    case "own":
      return findOwnerSeat(viewer, nomination) !== undefined;
    case "waiting":
      return holder?.role === "reviewer" && findViewerSeat(viewer, ["reviewer"], holder.organisationId) !== undefined;
    case "open":
      return state === "in-stage" || state === "returned";
    case "all":
      return nomination.dossierVersion > 0;
  }
}

const listAllowed = (viewer: Viewer): ListName[] => [
  ...(findViewerSeat(viewer, ["officer"]) ? (["own"] as const) : []),
  ...(findViewerSeat(viewer, ["reviewer"]) ? (["waiting"] as const) : []),
  ...(findDeskSeat(viewer) ? (["open", "all"] as const) : []),
];
