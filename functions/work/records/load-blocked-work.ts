import { duplicateWork, freezeWork } from "#functions/nominations/concerns/block-work.rules.ts";
import { groupObjections } from "#functions/objections/answer/objection-work.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { type ListedWork, markCut, type Work } from "#functions/who-may-act/asked/task.rules.ts";
import type { Objection } from "#schemas/nominations/objection.ts";
import { isCountBlocked } from "#schemas/rules/open-counts.rules.ts";
import { type Judge, mayBeOwnCase } from "#schemas/rules/registry/own-case.rules.ts";
import { listWork } from "../kinds.rules.ts";
import { maxRows, type PersonLists } from "./query-lists.ts";
import type { WorkDeps } from "./work-deps.ts";

/** Duplicates come first, so that long freezes cannot push them off the page. */
export async function loadBlockedWork(
  deps: WorkDeps,
  viewer: Viewer,
  { counts, known }: PersonLists,
): Promise<ListedWork[]> {
  if (!findDeskSeat(viewer)) return [];
  const ids = counts
    .filter(isCountBlocked)
    .toSorted((a, b) => Number(b.mark === "duplicate") - Number(a.mark === "duplicate"))
    .flatMap(({ blockedId }) => blockedId ?? []);
  const found = await deps.nominations.findMany([...new Set(ids)].slice(0, maxRows.blocked));
  const work = found.flatMap((nomination) => {
    const dossier = { nomination, decision: known.decisions.find(({ id }) => id === nomination.decisionId) };
    return [...duplicateWork(dossier, deps.clock.now()), ...freezeWork(dossier)];
  });
  return markCut(work, ids.length > maxRows.blocked);
}

/** With the desk's full queues, more would overflow a batch of 100 keys, and so her home page's budget. */
const maxObjectedRead = 5;

/**
 * For one person's tasks, it reads only the first nominations, which give the council's day, and those that may be
 * their own case.
 */
export async function loadObjectionWork(deps: WorkDeps, open: readonly Objection[], judge?: Judge): Promise<Work[]> {
  const lists = groupObjections(open);
  const needed = lists.filter(
    ([first], index) => !judge || index < maxObjectedRead || mayBeOwnCase([first.nominee], judge),
  );
  const found = await deps.nominations.findMany(needed.map(([first]) => first.nominationId));
  const seasonIds = new Set(found.map(({ seasonId }) => seasonId));
  const seasons = await Promise.all([...seasonIds].map((id) => deps.registry.findSeason(id)));

  return lists.flatMap((objections) => {
    const nomination = found.find(({ id }) => id === objections[0].nominationId);
    const season = seasons.find((one) => one?.id === nomination?.seasonId);
    return listWork("objection", { objections, nomination, season }, deps.clock.now());
  });
}
