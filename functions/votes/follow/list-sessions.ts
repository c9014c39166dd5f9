import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { seenSessions } from "../find-session.ts";
import { bodiesOf } from "../session-body.rules.ts";
import { anybodyWaits } from "../session-nominations.ts";
import { voteWords } from "../votes.messages.ts";
import { SessionsPage, type SeasonSessions } from "./sessions.page.tsx";

const dependencies = [
  providers.clock,
  providers.nominations,
  providers.registry,
  providers.sessions,
];

/** The sessions that the viewer may see, some seasons at a time, and those that the viewer may open. */
export const listSessions =
  (world: DepsFrom<typeof dependencies>) =>
  async ({
    frame,
    viewer,
    query,
  }: Pick<SignedInVisit, "frame" | "viewer" | "query">): Promise<Reply> => {
    const now = world.clock.now();
    const [{ items, next }, clusters] = await Promise.all([
      seenSessions(world)(viewer, query.get("after") ?? undefined),
      world.registry.clusters(Number(dayOf(now).slice(0, 4))),
    ]);
    const seasons = await Promise.all(
      items.map(async ({ season, clusters, sessions: seen }): Promise<SeasonSessions> => {
        const openable = bodiesOf(viewer, clusters).map(async (body) => ({
          kind: body.kind,
          name: body.kind === "council" ? voteWords[frame.language].council : body.cluster.name,
          waits: await anybodyWaits(world)(season, body),
        }));
        return { season, sessions: seen, openable: await Promise.all(openable) };
      }),
    );
    return show(
      SessionsPage({
        frame,
        seasons: seasons.filter((one) => one.sessions.length > 0 || one.openable.length > 0),
        now,
        leads: clusters.filter(({ leader }) => seatOf(viewer, ["cluster-voter"], leader)),
        earlier: next && `/sessions?after=${next}`,
      }),
    );
  };

export const handler = page({
  name: "list-sessions",
  for: "signed-in",
  run: inject(dependencies, listSessions),
});
