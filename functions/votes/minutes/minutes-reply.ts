import * as providers from "#functions/adapters/providers.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { pdfReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { drawSessionMinutes } from "./draw-session-minutes.ts";

export const minutesProviders = [
  providers.ballotBoxes,
  providers.drawMinutes,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** The minutes show who voted, so they are available only after the announcement. */
export async function minutesReply(
  deps: DepsFrom<typeof minutesProviders>,
  { session, clusters }: { readonly session: Session; readonly clusters: readonly Cluster[] },
): Promise<Reply> {
  if (session.state !== "announced")
    throw new NotFound(`Session ${session.id} has no minutes in state ${session.state}`);
  const bytes = await drawSessionMinutes(deps, session, async () => {
    const [leader, voted] = await Promise.all([
      session.leader ?? loadCurrentLeader(deps, session, clusters),
      loadLegacyVoterIds(deps, session),
    ]);
    return { leaderId: leader?.organisationId, voted };
  });
  return pdfReply(bytes, `bien-ban-${toLocalDate(session.opensAt)}.pdf`);
}

/** Loads the cluster's current leader, for older sessions that do not store one. */
async function loadCurrentLeader(
  { registry }: Pick<Deps, "registry">,
  { clusterId }: Session,
  clusters: readonly Cluster[],
): Promise<Session["leader"]> {
  const cluster = clusters.find(({ id }) => id === clusterId);
  const leader = cluster && (await registry.findOrganisation(cluster.leader));
  return leader && { organisationId: leader.id, province: leader.province };
}

/** Results of data format 1 do not list who voted, so the ballot box is queried for each member. */
async function loadLegacyVoterIds(
  { ballotBoxes }: Pick<Deps, "ballotBoxes">,
  session: Session,
): Promise<ReadonlySet<string>> {
  if (session.results.at(0)?.tookPart) return new Set();
  const voted = await mapInBatches(session.electorate, async ({ personId }) =>
    (await ballotBoxes.hasVoted(session.id, 1, personId)) ? [personId] : [],
  );
  return new Set(voted.flat());
}
