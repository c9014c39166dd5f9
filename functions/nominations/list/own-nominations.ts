import type { Nomination } from "../../../schemas/nomination.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import type { World } from "../../ports/deps.ts";
import type { Page } from "../../ports/paging.ts";
import { listWith } from "./work-order.rules.ts";

/** What the organisations for which somebody is an officer have nominated, newest first; at first all that was returned. */
export const ownNominations =
  ({ nominations }: Pick<World, "nominations">) =>
  (viewer: Viewer, cursor?: string): Promise<Page<Nomination>> =>
    joined(viewer, "officer", async (organisationId) => {
      const seat = { role: "officer", organisationId } as const;
      const [{ items, next }, returned] = await Promise.all([
        nominations.ofOwner(organisationId, cursor).then(behindLists(nominations, mostLists)),
        cursor === undefined ? nominations.heldBy(seat) : undefined,
      ]);
      const known = new Set(items.map(({ id }) => id));
      return {
        items: [...items, ...(returned?.items ?? []).filter(({ id }) => !known.has(id))],
        ...(next !== undefined && { next }),
      };
    });

/** So many long lists on one page do not hide what is older. */
const mostLists = 3;

/** Goes on behind a list that fills the end of a page: the first of its people stands for all. */
const behindLists =
  (nominations: World["nominations"], most: number) =>
  async (page: Page<Nomination>): Promise<Page<Nomination>> => {
    const last = page.items.at(-1);
    if (most === 0 || page.next === undefined || !last || listWith(last) === undefined) return page;
    const older = await nominations
      .ofOwner(last.ownerId, { before: last.createdAt })
      .then(behindLists(nominations, most - 1));
    return { ...older, items: [...page.items, ...older.items] };
  };

/** What waits for the alliances for which somebody reviews, by due date. */
export const awaitedNominations =
  ({ nominations }: Pick<World, "nominations">) =>
  (viewer: Viewer, cursor?: string): Promise<Page<Nomination>> =>
    joined(viewer, "reviewer", (organisationId) =>
      nominations.heldBy({ role: "reviewer", organisationId }, cursor),
    );

/** Pages of several organisations cannot be joined; whoever serves more than one sees the first. */
const joined = async (
  { seats }: Viewer,
  wanted: RoleName,
  pageOf: (organisationId: string) => Promise<Page<Nomination>>,
): Promise<Page<Nomination>> => {
  const own = seats.filter(({ role }) => role === wanted);
  const pages = await Promise.all(own.map(({ organisationId }) => pageOf(organisationId)));
  const next = pages.length === 1 ? pages[0]?.next : undefined;
  return { items: pages.flatMap(({ items }) => items), ...(next !== undefined && { next }) };
};
