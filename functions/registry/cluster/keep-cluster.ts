import type { Cluster } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf, inForce } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { actorIn, deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { ClusterPage } from "./cluster.page.tsx";
import { clusterFormOf, readCluster, typedCluster } from "./cluster.rules.ts";

const dependencies = [providers.clock, providers.registry, providers.sessions];

/**
 * Sets up a cluster for a year, filled in as it was the year before, or corrects it. Once it has begun to vote
 * its members stay for the year: whoever changed them could choose who votes on a nominee.
 */
export const keepCluster =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const { registry, clock } = world;
    const year = Number(params["year"]);
    if (!Number.isInteger(year) || year < 2000 || year > 2100) throw new NotFound("year");
    const id = params["cluster"] === "new" ? undefined : params["cluster"];
    const known = id === undefined ? undefined : await latest(world, id, year);
    if (id !== undefined && !known) throw new NotFound("cluster");

    const today = dayOf(clock.now());
    const alliances = (await registry.alliances())
      .filter((alliance) => inForce(alliance, today) || known?.members.includes(alliance.id))
      .toSorted((one, two) => one.name.localeCompare(two.name, "vi"));
    const shown = { frame, year, alliances };
    if (method === "GET") return show(ClusterPage({ ...shown, form: clusterFormOf(known) }));
    const typed = typedCluster(form);
    const all = await registry.clusters(year);
    const others = all.filter((other) => other.id !== id);
    const read = readCluster(typed, { year, id, alliances, others });
    if (read.outcome === "incomplete")
      return show(ClusterPage({ ...shown, form: typed, errors: read.errors }), 422);
    const { cluster } = read;
    const before = all.find((other) => other.id === cluster.id);
    if (before && !sameMembers(before, cluster) && (await hasVoted(world, before)))
      return show(
        ClusterPage({ ...shown, form: typed, errors: [{ field: "members", problem: "voted" }] }),
        422,
      );
    const kind = before ? "corrected" : "added";
    await registry.keep(
      { clusters: [cluster] },
      { kind, actor: actorIn(seat), facts: factsOf(cluster) },
    );
    return seeOther(`/registry?year=${year}#clusters`);
  };

const sameMembers = (one: Cluster, other: Cluster): boolean =>
  one.leader === other.leader &&
  one.deputy === other.deputy &&
  one.members.toSorted().join(" ") === other.members.toSorted().join(" ");

/** Whether a session of the cluster was ever opened in its year. */
const hasVoted = async (
  { registry, sessions }: Pick<World, "registry" | "sessions">,
  { id: clusterId, year }: Cluster,
): Promise<boolean> => {
  const seasons = (await registry.seasons()).filter((season) => season.year === year);
  const opened = await fewAtOnce(seasons, ({ id: seasonId }) =>
    sessions.ofBody({ seasonId, body: "cluster", clusterId }, () => false),
  );
  return opened.some(({ openings }) => openings > 0);
};

const factsOf = ({ name, year, members, leader, deputy }: Cluster) => ({
  name: `${name}, ${year}`,
  members: members.join(" "),
  leader,
  ...(deputy !== undefined && { deputy }),
});

/** A cluster as it is in a year, or was in the year before. */
const latest = async (
  { registry }: Pick<World, "registry">,
  id: string,
  year: number,
): Promise<Cluster | undefined> =>
  (await registry.cluster(id, year)) ?? registry.cluster(id, year - 1);

export const handler = page({
  name: "keep-cluster",
  for: "signed-in",
  run: inject(dependencies, keepCluster),
});
