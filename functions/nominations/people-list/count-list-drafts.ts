import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";

/** Counts the drafts that are left of the people list to which a dossier belongs. */
export async function countListDrafts(
  { nominations }: Pick<Deps, "nominations">,
  { listId, ownerId, createdAt }: Nomination,
): Promise<number> {
  const owned = await nominations.listAllByOwner(ownerId, dayBefore(toLocalDate(createdAt)));
  return owned.filter((one) => one.listId === listId && one.state === "draft").length;
}
