import type { DossierVersion } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { fileSlug } from "../../platform/pure/file-name.ts";
import { pdf, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import type { Nominations } from "../../ports/nominations.ts";
import type { Registry } from "../../ports/registry.ts";
import { findReadable } from "../find-nomination.ts";
import { returnNotice } from "./return-notice.rules.ts";

const dependencies = [providers.nominations, providers.drawLetter, providers.registry];

/** The notice of one return of a dossier, drawn from its records whenever it is asked for. */
export const printReturnNotice =
  (world: DepsFrom<typeof dependencies>) =>
  async ({
    viewer,
    params,
    frame,
  }: Pick<SignedInVisit, "viewer" | "params" | "frame">): Promise<Reply> => {
    const nomination = await findReadable(world)(viewer, params["id"]);
    const visit = /^\d{1,3}$/.test(params["visit"] ?? "") ? Number(params["visit"]) : 0;
    const paper = await paperOf(world, nomination, visit, frame.mock ? "mock" : "configured");
    if (!paper) throw new NotFound("notice");
    const bytes = await world.drawLetter(paper);
    const name = fileSlug(`thong bao tra ho so ${paper.date ?? ""}`);
    return pdf(bytes, `${name}.pdf`);
  };

const paperOf = async (
  { nominations, registry }: Pick<World, "nominations" | "registry">,
  nomination: Nomination,
  visit: number,
  mode: "mock" | "configured",
) => {
  const { id, seasonId, ownerId, allianceId, clusterId } = nomination;
  if (visit < 2) return undefined;
  const [returned, revision] = await Promise.all([
    nominations.stage(id, visit - 1),
    nominations.stage(id, visit),
  ]);
  if (revision?.kind !== "revision" || returned?.answeredAt === undefined) return undefined;
  const [season, owner, alliance, judged, reviewer] = await Promise.all([
    registry.season(seasonId),
    registry.organisation(ownerId),
    registry.organisation(allianceId),
    versionAt(nominations, nomination, returned.answeredAt),
    reviewerOf(registry, returned),
  ]);
  if (!season || !owner || !alliance || !judged) return undefined;
  const cluster =
    clusterId === undefined ? undefined : (await registry.cluster(clusterId, season.year))?.name;
  return returnNotice({
    nomination,
    season,
    owner,
    alliance,
    cluster,
    returned,
    revision,
    judged,
    reviewer,
    mode,
  });
};

/** The version that stood at a moment: later ones were submitted after it. */
const versionAt = async (
  { dossier }: Pick<Nominations, "dossier">,
  { id, dossierVersion }: Nomination,
  at: Instant,
): Promise<DossierVersion | undefined> => {
  const versions = await Promise.all(
    Array.from({ length: dossierVersion }, (_, before) => dossier(id, before + 1)),
  );
  return versions.findLast((version) => version && version.submittedAt <= at);
};

const reviewerOf = async (
  { person }: Pick<Registry, "person">,
  { answeredBy }: StageRecord,
): Promise<string | undefined> =>
  answeredBy?.kind === "person" ? (await person(answeredBy.personId))?.name : undefined;

export const handler = page({
  name: "print-return-notice",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, printReturnNotice),
});
