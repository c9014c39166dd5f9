import type { AcceptedFile } from "../../../schemas/dossier.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { openSealedFile } from "../open-sealed-file.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.files,
  providers.links,
  providers.nominations,
  providers.registry,
];

/** One paper of the dossier whose points somebody of another alliance was asked to check. */
export const openScoredFile =
  (world: DepsFrom<typeof dependencies>) =>
  async ({
    token,
    params,
    frame,
  }: Pick<Visit, "frame" | "params"> & { readonly token: string }): Promise<Reply> => {
    const followed = await followLink(world)(token, "scores");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { subjectId, occasion } = followed.link;
    const [dossier, all] = await Promise.all([
      world.nominations.dossier(subjectId, occasion),
      world.nominations.files(subjectId),
    ]);
    const sealed = all.filter(
      (file): file is AcceptedFile =>
        file.state === "accepted" && dossier?.fileIds.includes(file.id) === true,
    );
    return openSealedFile(world)(dossier, sealed, params["file"]);
  };

export const handler = page({
  name: "open-scored-file",
  for: "link",
  run: inject(dependencies, openScoredFile),
});
