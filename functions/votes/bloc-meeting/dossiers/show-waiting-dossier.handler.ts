import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { frameable } from "#functions/serving/http/framing.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { Id } from "#schemas/primitives.ts";
import { candidateDossierDependencies, serveCandidateDossier } from "../../ballot/candidate-dossier.ts";
import { waitingDossiersPath } from "../../session/bloc-paths.rules.ts";
import { buildCandidates } from "../../session/open/check-session-eligibility.ts";
import { awaitsVoteOf, loadOwnBloc, mayReadDossiers } from "./waiting-dossiers.ts";

/** Serves a dossier, or one of its files, to a member of the cluster or bloc whose vote it awaits. */
export async function showWaitingDossier(
  deps: DepsFrom<typeof candidateDossierDependencies>,
  request: SignedInRequest<{ cluster: string; id: string; file?: string }>,
): Promise<Reply> {
  const { params, viewer } = request;
  const id = Id.safeParse(params.id).data;
  const nomination = id === undefined ? undefined : await deps.nominations.find(id);
  if (!nomination) throw new NotFound("The requested nomination was not found");

  const own = await loadOwnBloc(deps, viewer, nomination.seasonId, params.cluster);
  const { season, bloc } = own;
  const isReadable = awaitsVoteOf(own, nomination) && (await mayReadDossiers(deps, viewer, own));
  const [candidate] = isReadable
    ? await buildCandidates(deps, { kind: "cluster", cluster: bloc }, [nomination], [])
    : [];
  if (!candidate) throw new NotFound(`Nomination ${nomination.id} is not open to the viewer`);

  const listPath = waitingDossiersPath(season, bloc);
  return serveCandidateDossier(deps, request, { candidate, seasonId: season.id, listPath });
}

export const handler = page({
  name: "show-waiting-dossier",
  for: audiences.clusterMembers,
  run: frameable(inject(candidateDossierDependencies, showWaitingDossier)),
});
