import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { Line } from "#schemas/primitives.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { compareAlliances } from "#schemas/values/name-order.ts";
import { clusterMessages } from "./cluster.messages.ts";
import { ClusterPage } from "./cluster.page.tsx";
import { clusterForm, toCluster } from "./cluster.rules.ts";
import { saveCluster } from "./save-cluster.ts";

const dependencies = [providers.clock, providers.registry, providers.sessions];

type ClusterDeps = DepsFrom<typeof dependencies>;
type ClusterRequest = AuthorisedRequest<{ year: string; cluster: string }>;

/**
 * Creates or edits a cluster for a year, prefilling the form from the previous year. Membership is locked once the
 * cluster has opened a session; otherwise an editor could choose who votes on a nominee.
 */
export function editCluster(deps: ClusterDeps, request: ClusterRequest): Promise<Reply> {
  return retryOnConflict(() => serveCluster(deps, request));
}

async function serveCluster(deps: ClusterDeps, request: ClusterRequest): Promise<Reply> {
  const { pageContext, seat, params, form } = request;
  const year = parseYear(params.year);
  const id = params.cluster === "new" ? undefined : params.cluster;
  const existing = id === undefined ? undefined : await loadLatestCluster(deps, id, year);
  const alliances = await listSelectableAlliances(deps, existing);
  const yearClusters = await deps.registry.listClusters(year);

  // If the form of a new cluster arrives twice, it must not conflict with the cluster that it created.
  const ownId = id ?? yearClusters.find((cluster) => isRepeatOf(cluster, form))?.id;
  const context = { year, id, alliances, others: yearClusters.filter((cluster) => cluster.id !== ownId) };

  return serveForm(request, {
    form: clusterForm(pageContext.language, context),
    stored: existing && {
      name: existing.name,
      leader: existing.leader,
      deputy: existing.deputy,
      members: existing.members,
    },
    render: (state) => ClusterPage({ context, existing, form: state }),
    save: async (values) => {
      const cluster = toCluster(values, context);
      const outcome = await saveCluster(deps, { cluster, yearClusters, actor: actorFromSeat(seat) });
      if (outcome === "voted") return { errors: { members: clusterMessages[pageContext.language].errors.voted } };
      return findRemedyReturn(pageContext, "cluster") ?? `${routes.registry()}?year=${year}&said=cluster`;
    },
  });
}

function parseYear(text: string): number {
  const year = Number(text);
  const isValid = Number.isInteger(year) && year >= 2000 && year <= 2100;
  if (!isValid) throw new NotFound("Cluster year must be between 2000 and 2100");
  return year;
}

/** Falls back to the previous year. A province's bloc is stored as a cluster too, but has its own form. */
async function loadLatestCluster({ registry }: ClusterDeps, id: string, year: number): Promise<Cluster> {
  const cluster = (await registry.findCluster(id, year)) ?? (await registry.findCluster(id, year - 1));
  if (!cluster || cluster.allianceId !== undefined)
    throw new NotFound(`Cluster was not found in ${year} or the year before`);
  return cluster;
}

/** Lists today's alliances, and those of the cluster's members that have ended. */
async function listSelectableAlliances(
  { clock, registry }: ClusterDeps,
  cluster: Cluster | undefined,
): Promise<Organisation[]> {
  const today = toLocalDate(clock.now());
  const alliances = await registry.listAlliances();
  return alliances
    .filter((alliance) => isInForce(alliance, today) || cluster?.members.includes(alliance.id))
    .toSorted(compareAlliances);
}

const isRepeatOf = (cluster: Cluster, form: URLSearchParams): boolean =>
  cluster.name === Line.parse(form.get("name") ?? "") &&
  cluster.leader === form.get("leader") &&
  (cluster.deputy ?? "") === (form.get("deputy") ?? "") &&
  cluster.members.toSorted().join(" ") === form.getAll("members").toSorted().join(" ");

export const handler = page({
  name: "edit-cluster",
  for: audiences.desk,
  run: inject(dependencies, editCluster),
});
