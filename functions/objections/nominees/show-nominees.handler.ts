import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { slicePage } from "#functions/platform/pure/slice-page.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { compareNames, compareNominees } from "#schemas/values/name-order.ts";
import { NomineesPage } from "./nominees.page.tsx";

const dependencies = [providers.clock, providers.nominations, providers.registry];

const pageSize = 50;

/**
 * Shows the public list of nominees currently open for objections. It is stored by closing day, so each batch that the
 * store returns is ordered by name and cut into pages. `after` holds the offset in the batch and, after a dot, the
 * batch's cursor.
 */
export async function showNominees(
  { clock, nominations, registry }: DepsFrom<typeof dependencies>,
  { pageContext, query }: Pick<PageRequest, "pageContext" | "query">,
): Promise<Reply> {
  const [offset, cursor = ""] = (query.get("after") ?? "").split(".");
  const batch = await nominations.listPublished(clock.now(), cursor);
  const published = batch.items
    .filter(({ state }) => state !== "closed")
    .toSorted((a, b) => compareNames(a.seasonId, b.seasonId) || compareNominees(a.nominee, b.nominee));
  const { items, next: nextOffset } = slicePage(published, pageSize, offset);
  const next = nextOffset === undefined ? batch.next && `0.${batch.next}` : `${nextOffset}.${cursor}`;
  const [units, seasons] = await Promise.all([
    registry.findOrganisations([...new Set(items.map(({ nominee }) => nominee.organisationId))]),
    Promise.all([...new Set(items.map(({ seasonId }) => seasonId))].map(registry.findSeason)),
  ]);
  return htmlReply(pageContext, NomineesPage, {
    units,
    next,
    total: published.length,
    isCut: cursor !== "" || batch.next !== undefined,
    seasons: seasons.filter((season) => season !== undefined),
    nominees: items,
  });
}

export const handler = page({
  name: "show-nominees",
  for: "everyone",
  run: inject(dependencies, showNominees),
});
