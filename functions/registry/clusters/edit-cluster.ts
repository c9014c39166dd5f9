import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { Line } from "#schemas/primitives.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { compareAlliances } from "#schemas/values/name-order.ts";
import { clusterMessages } from "./cluster.messages.ts";
import { ClusterPage } from "./cluster.page.tsx";
import { clusterForm, toCluster } from "./cluster.rules.ts";
import { saveCluster } from "./save-cluster.ts";

const dependencies = [providers.clock, providers.registry, providers.sessions];

/**
 * Creates or edits a cluster for a year, prefilling the form from the previous year. Membership is locked once the
 * cluster has opened a session; otherwise an editor could choose who votes on a nominee.
 */
export function editCluster(
  deps: DepsFrom<typeof dependencies>,
  request: AuthorisedRequest<{ year: string; cluster: string }>,
): Promise<Reply> {
  const { pageContext, seat, params, form } = request;
  return retryOnConflict(async () => {
    const { registry, clock } = deps;
    const year = Number(params.year);
    if (!Number.isInteger(year) || year < 2000 || year > 2100)
      throw new NotFound("Cluster year must be between 2000 and 2100");
    const id = params.cluster === "new" ? undefined : params.cluster;
    const existing = id === undefined ? undefined : await findLatestCluster(deps, id, year);
    if (id !== undefined && (!existing || existing.allianceId !== undefined))
      throw new NotFound(`Cluster was not found in ${year} or the year before`);

    const today = toLocalDate(clock.now());
    const alliances = (await registry.listAlliances())
      .filter((alliance) => isInForce(alliance, today) || existing?.members.includes(alliance.id))
      .toSorted(compareAlliances);
    const yearClusters = await registry.listClusters(year);
    // A new cluster that is sent twice is not its own rival.
    const ownId = id ?? yearClusters.find((other) => isRepeatOf(other, form))?.id;
    const context = {
      year,
      id,
      alliances,
      others: yearClusters.filter((other) => other.id !== ownId),
    };
    const stored = existing && {
      name: existing.name,
      leader: existing.leader,
      deputy: existing.deputy,
      members: existing.members,
    };
    return serveForm(request, {
      form: clusterForm(pageContext.language, context),
      stored,
      render: (state) => ClusterPage({ context, existing, form: state }),
      save: async (values) => {
        const cluster = toCluster(values, context);
        const actor = actorFromSeat(seat);
        return (await saveCluster(deps, { cluster, yearClusters, actor })) === "voted"
          ? { errors: { members: clusterMessages[pageContext.language].errors.voted } }
          : `${routes.registry()}?year=${year}&said=cluster`;
      },
    });
  });
}

const isRepeatOf = (cluster: Cluster, form: URLSearchParams): boolean =>
  cluster.name === Line.parse(form.get("name") ?? "") &&
  cluster.leader === form.get("leader") &&
  (cluster.deputy ?? "") === (form.get("deputy") ?? "") &&
  cluster.members.toSorted().join(" ") === form.getAll("members").toSorted().join(" ");

/** Loads a cluster for the given year, falling back to the previous year. */
const findLatestCluster = async (
  { registry }: Pick<Deps, "registry">,
  id: string,
  year: number,
): Promise<Cluster | undefined> => (await registry.findCluster(id, year)) ?? registry.findCluster(id, year - 1);

export const handler = page({
  name: "edit-cluster",
  for: audiences.desk,
  run: inject(dependencies, editCluster),
});
