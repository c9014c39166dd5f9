import { Forbidden, IllegalMove } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { listOpenableBodies, type SessionBody } from "../session-body.rules.ts";
import { loadPassedOnBodies, mayActForLeader } from "../session-nominations.ts";

/** Loads the council or cluster that the query names. Throws unless the viewer may open its session. */
export async function loadRequestedBody(
  deps: Pick<Deps, "nominations" | "registry">,
  { method, query, viewer }: Pick<SignedInRequest, "method" | "query" | "viewer">,
  season: Season,
): Promise<SessionBody> {
  const clusters = await deps.registry.listClusters(season.year, season.allianceId);
  const isRequested = (body: SessionBody) => matchesQuery(body, season, query);
  const body =
    listOpenableBodies(viewer, clusters).find(isRequested) ??
    (await loadPassedOnBodies(deps, viewer, season, clusters)).find(isRequested);
  if (body) return body;

  // The desk got this form while the leader was silent, and the cluster has voted since.
  const isOutdatedDeskForm = method === "POST" && query.get("body") === "cluster" && mayActForLeader(viewer, season);
  if (isOutdatedDeskForm) {
    throw new IllegalMove(`No cluster's vote in season ${season.id} is passed on to the desk any more`);
  }
  throw new Forbidden(`The viewer may not open a session of the requested body in season ${season.id}`);
}

function matchesQuery(body: SessionBody, season: Season, query: URLSearchParams): boolean {
  if (body.kind !== query.get("body")) return false;
  if (body.kind === "council") return season.allianceId === undefined;

  const clusterId = query.get("cluster");
  return clusterId === null || body.cluster.id === clusterId;
}
