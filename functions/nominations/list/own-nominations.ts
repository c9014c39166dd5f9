import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { currentListId } from "./nomination-groups.rules.ts";

/**
 * Loads a page of the nominations of the viewer's organisations, newest first. The first page also includes the
 * returned ones. With `skipsLists`, a people list is represented by its first members.
 */
export function loadOwnNominations(
  { nominations }: Pick<Deps, "nominations">,
  viewer: Viewer,
  cursor?: string,
  { skipsLists = false } = {},
): Promise<Page<Nomination>> {
  return loadPageForRole(viewer, "officer", cursor, async (organisationId, cursor) => {
    const seat = { role: "officer", organisationId } as const;
    const [{ items, next }, returned] = await Promise.all([
      skipsLists
        ? listOwnedPastLists(nominations, organisationId, cursor)
        : nominations.listByOwner(organisationId, cursor),
      cursor === undefined ? nominations.listByHolder(seat) : undefined,
    ]);
    const listedIds = new Set(items.map(({ id }) => id));
    return {
      items: [...items, ...(returned?.items ?? []).filter(({ id }) => !listedIds.has(id))],
      ...(next !== undefined && { next }),
    };
  });
}

/** How many long people lists one page skips past, so that they do not hide older nominations. */
const maxListsSkipped = 3;

/** Lists a unit's latest nominations, with only the first members of a long people list. */
export const listOwnedPastLists = async (
  nominations: Deps["nominations"],
  ownerId: string,
  cursor?: string,
): Promise<Page<Nomination>> =>
  skipPastLists(nominations, await nominations.listByOwner(ownerId, cursor), maxListsSkipped);

/**
 * Extends a page that ends inside a people list with the nominations older than that list, which is shown as one row.
 */
async function skipPastLists(
  nominations: Deps["nominations"],
  page: Page<Nomination>,
  skipsLeft: number,
): Promise<Page<Nomination>> {
  const last = page.items.at(-1);
  if (skipsLeft === 0 || page.next === undefined || !last || currentListId(last) === undefined) return page;
  const next = await nominations.listByOwner(last.ownerId, { before: last.createdAt });
  const older = await skipPastLists(nominations, next, skipsLeft - 1);
  return { ...older, items: [...page.items, ...older.items] };
}

/** Loads the nominations held by the alliances for which the viewer reviews, ordered by due date. */
export function loadNominationsToReview(
  { nominations }: Pick<Deps, "nominations">,
  viewer: Viewer,
  cursor?: string,
): Promise<Page<Nomination>> {
  return loadPageForRole(viewer, "reviewer", cursor, (organisationId, cursor) =>
    nominations.listByHolder({ role: "reviewer", organisationId }, cursor),
  );
}

/**
 * Merges one page per organisation in which the viewer has a role. The cursor joins theirs with dots, and has an empty
 * part for an organisation whose list has ended.
 */
async function loadPageForRole(
  { seats }: Viewer,
  roleName: RoleName,
  cursor: string | undefined,
  loadPage: (organisationId: string, cursor?: string) => Promise<Page<Nomination>>,
): Promise<Page<Nomination>> {
  const cursors = cursor === "" ? [] : (cursor?.split(".") ?? []);
  const pages = await Promise.all(
    seats
      .filter(({ role }) => role === roleName)
      .map(async ({ organisationId }, index): Promise<Page<Nomination>> =>
        cursors[index] === "" ? { items: [] } : loadPage(organisationId, cursors[index]),
      ),
  );
  const hasMore = pages.some(({ next }) => next !== undefined);
  return {
    items: pages.flatMap(({ items }) => items),
    ...(hasMore && { next: pages.map(({ next = "" }) => next).join(".") }),
  };
}
