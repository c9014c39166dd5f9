import { clock, nominations, registry } from "../../adapters/real-world.ts";
import { given } from "../../frame/given.ts";
import { page, type Visit } from "../../frame/page.ts";
import { show, type Reply } from "../../frame/reply.ts";
import type { World } from "../../world.ts";
import { NomineesPage } from "./nominees.page.tsx";

/** Who is nominated and published now, for everybody. */
export const showNominees =
  ({ clock, nominations, registry }: Pick<World, "clock" | "nominations" | "registry">) =>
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
  run: given({ clock, nominations, registry }, showNominees),
});
