import type { Candidate, Session } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { consultedIn } from "../../nominations/ask/offices.rules.ts";
import { objectionsIn } from "../../nominations/objections/objections.rules.ts";
import { openSealedFile } from "../../nominations/open-sealed-file.ts";
import { awardsOnList } from "../../nominations/past-awards.ts";
import { pledgeFor } from "../../campaigns/pledged.ts";
import type { World } from "../../ports/deps.ts";
import { filesOfVersion } from "../../nominations/file-order.rules.ts";
import { CandidatePage } from "./candidate.page.tsx";

type LinkVisit = Pick<Visit, "params" | "frame"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.digester,
  providers.files,
  providers.links,
  providers.nominations,
  providers.registry,
  providers.sessions,
];

/** A nominee's dossier, and its files, for whoever was asked to vote on it. */
export const readCandidate =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ token, params, frame }: LinkVisit): Promise<Reply> => {
    const followed = await followLink(world)(token, "ballot");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const session = await world.sessions.find(followed.link.subjectId);
    const candidate = session?.candidates.find(({ nominationId }) => nominationId === params["id"]);
    if (!session || !candidate) throw new NotFound("candidate");
    const { dossier, files, scores } = await dossierOf(world, candidate);
    const wanted = params["file"];
    if (wanted === undefined) {
      const [histories, pledge, events] = await Promise.all([
        awardsOnList(world)([candidate]),
        pledgeOf(world, session, candidate),
        world.nominations.events(candidate.nominationId),
      ]);
      const history = histories.get(candidate.nominationId) ?? [];
      return show(
        CandidatePage({
          frame,
          candidate,
          dossier,
          files,
          history,
          scores,
          pledge,
          consulted: consultedIn(events, world.clock.now()),
          objections: objectionsIn(events),
        }),
      );
    }
    return openSealedFile(world)(dossier, files, wanted);
  };

const pledgeOf = async (
  { registry }: Pick<World, "registry">,
  { seasonId }: Session,
  { organisationId }: Candidate,
) => {
  const about = [registry.season(seasonId), registry.organisation(organisationId)] as const;
  return pledgeFor({ registry })(...(await Promise.all(about)));
};

/** The dossier as it was when the list was fixed, whatever was submitted since. */
const dossierOf = async (
  { nominations }: Pick<World, "nominations">,
  { nominationId, dossierVersion, dossierHash }: Candidate,
) => {
  const [dossier, all, now] = await Promise.all([
    nominations.dossier(nominationId, dossierVersion),
    nominations.files(nominationId),
    nominations.find(nominationId),
  ]);
  if (dossier?.hash !== dossierHash) return { dossier: undefined, files: [], scores: undefined };
  const files = filesOfVersion(dossier, all);
  const scores = now?.dossierHash === dossierHash ? now.scoreSheet : undefined;
  return { dossier, files, scores: scores ?? (dossier.scores && { lines: dossier.scores }) };
};

export const handler = page({
  name: "read-candidate",
  for: "link",
  run: inject(dependencies, readCandidate),
});
