import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";

/** Gives each draft the attempt of its list, for display. The result must not be saved. */
export async function withListSubmitAttempts<Item extends ListedNomination>(
  { nominations }: Pick<Deps, "nominations">,
  items: readonly Item[],
): Promise<readonly Item[]> {
  const followsList = ({ state, listId, press }: Item) => state === "draft" && listId !== undefined && !press;
  if (!items.some(followsList)) return items;
  const presses = new Map((await nominations.listWaitingSubmitAttempts()).map(({ id, press }) => [id, press]));
  return items.map((item) => {
    const press = followsList(item) ? presses.get(item.listId ?? "") : undefined;
    return press ? { ...item, press } : item;
  });
}
