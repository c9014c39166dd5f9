import type { MissedDrafts } from "../../../schemas/stage.ts";
import { addSeconds, endOfDay } from "../../../schemas/values/dates.ts";
import type { Deps } from "../../ports/deps.ts";
import { missedDraftDays, toItem } from "./dossier-tasks.rules.ts";
import type { TaskItem } from "./task.rules.ts";

/** Drafts read per season. They share a batch with the page's other reads. */
const maxDrafts = 8;

/** Loads the desk's tasks for finished drafts that missed a season, until that is extended. */
export const loadMissedDraftTasks = async (
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  lists: readonly MissedDrafts[],
): Promise<TaskItem[]> => {
  const now = clock.now();
  const recent = lists.filter(({ due }) => addSeconds(due, missedDraftDays * 86_400) >= now);
  const tasks = recent.map(async ({ seasonId, due, nominationIds }): Promise<TaskItem[]> => {
    const season = await registry.findSeason(seasonId);
    if (!season || endOfDay(season.closes) !== due) return [];
    return (await nominations.findMany(nominationIds.slice(0, maxDrafts)))
      .filter(({ state }) => state === "draft")
      .map((draft) => ({
        ...toItem("missedSeason", draft, now),
        href: `/registry/seasons/${seasonId}`,
        group: seasonId,
        due,
        hasMore: nominationIds.length > maxDrafts,
      }));
  });
  return (await Promise.all(tasks)).flat();
};
