import {
  clock,
  digester,
  files,
  links,
  nominations,
  peopleLists,
  registry,
} from "../../adapters/real-world.ts";
import { given } from "../../frame/given.ts";
import { page, type Visit } from "../../frame/page.ts";
import type { Reply } from "../../frame/reply.ts";
import type { World } from "../../world.ts";
import { showDeadLink } from "../../frame/links/dead-link.ts";
import { openedBy } from "../follow-review-link.ts";
import { openSealedFile } from "../open-sealed-file.ts";
import { followReview } from "./follow-review.ts";
import { everybody, openListedPaper } from "./open-listed-paper.ts";
import { boundDossier } from "./review-matter.ts";

type LinkVisit = Pick<Visit, "params" | "frame"> & { readonly token: string };

/** One file of exactly the dossier version that a reviewer was asked about. */
export const openReviewedFile =
  (
    world: Pick<
      World,
      "clock" | "digester" | "files" | "links" | "nominations" | "peopleLists" | "registry"
    >,
  ) =>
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
  run: given(
    { clock, digester, files, links, nominations, peopleLists, registry },
    openReviewedFile,
  ),
});
