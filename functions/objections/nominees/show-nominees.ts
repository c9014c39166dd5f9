import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { NomineesPage } from "./nominees.page.tsx";

const dependencies = [providers.clock, providers.nominations, providers.registry];

/** Who is nominated and published now, for everybody. */
export const showNominees =
  ({ clock, nominations, registry }: DepsFrom<typeof dependencies>) =>
  async ({ frame, query }: Pick<Visit, "frame" | "query">): Promise<Reply> => {
    const cursor = query.get("after") ?? undefined;
    const { items, next } = await nominations.published(clock.now(), cursor);
    const [units, seasons] = await Promise.all([
      registry.organisations([...new Set(items.map(({ nominee }) => nominee.organisationId))]),
      Promise.all([...new Set(items.map(({ seasonId }) => seasonId))].map(registry.season)),
    ]);
    return show(
      NomineesPage({
        frame,
        units,
        next,
        isFirst: cursor === undefined,
        seasons: seasons.filter((season) => season !== undefined),
        nominees: items.filter(({ state }) => state !== "closed"),
      }),
    );
  };

export const handler = page({
  name: "show-nominees",
  for: "everyone",
  run: inject(dependencies, showNominees),
});
