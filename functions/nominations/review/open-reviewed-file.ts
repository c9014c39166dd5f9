import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { openedBy } from "../follow-review-link.ts";
import { openSealedFile } from "../open-sealed-file.ts";
import { followReview } from "./follow-review.ts";
import { everybody, openListedPaper } from "./open-listed-paper.ts";
import { boundDossier } from "./review-matter.ts";

type LinkVisit = Pick<Visit, "params" | "frame"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.digester,
  providers.files,
  providers.links,
  providers.nominations,
  providers.peopleLists,
  providers.registry,
];

/** One file of exactly the dossier version that a reviewer was asked about. */
export const openReviewedFile =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ token, params, frame }: LinkVisit): Promise<Reply> => {
    if (params["seen"] === everybody) return openListedPaper(world)({ token, params, frame });
    const followed = await followReview(world)(openedBy(token, params));
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { dossier, files } = await boundDossier(world)(followed);
    return openSealedFile(world)(dossier, files, params["file"]);
  };

export const handler = page({
  name: "open-reviewed-file",
  for: "link",
  run: inject(dependencies, openReviewedFile),
});
