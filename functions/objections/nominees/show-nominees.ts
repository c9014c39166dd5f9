import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type PageRequest } from "../../platform/page.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import { NomineesPage } from "./nominees.page.tsx";
import { compareNames, compareNominees } from "../../../schemas/values/name-order.ts";
import { slicePage } from "../../platform/pure/slice-page.ts";

const dependencies = [providers.clock, providers.nominations, providers.registry];

const pageSize = 50;

/**
 * Shows the public list of nominees currently open for objections. It is stored by closing day, so
 * it is read whole to order it by name.
 */
export async function showNominees(
  { clock, nominations, registry }: DepsFrom<typeof dependencies>,
  { pageContext, query }: Pick<PageRequest, "pageContext" | "query">,
): Promise<Reply> {
  const published = (await nominations.listPublished(clock.now()))
    .filter(({ state }) => state !== "closed")
    .toSorted(
      (a, b) => compareNames(a.seasonId, b.seasonId) || compareNominees(a.nominee, b.nominee),
    );
  const { items, next } = slicePage(published, pageSize, query.get("after"));
  const [units, seasons] = await Promise.all([
    registry.findOrganisations([...new Set(items.map(({ nominee }) => nominee.organisationId))]),
    Promise.all([...new Set(items.map(({ seasonId }) => seasonId))].map(registry.findSeason)),
  ]);
  return htmlReply(
    NomineesPage({
      pageContext,
      units,
      next,
      seasons: seasons.filter((season) => season !== undefined),
      nominees: items,
    }),
  );
}

export const handler = page({
  name: "show-nominees",
  for: "everyone",
  run: inject(dependencies, showNominees),
});
