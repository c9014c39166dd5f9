import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { type Reply, seeOther } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";

const dependencies = [
  providers.clock,
  providers.files,
  providers.links,
  providers.nominations,
  providers.registry,
];

/** One paper of a dossier that an officer is asked to confirm. */
const openWrittenFile =
  (world: DepsFrom<typeof dependencies>) =>
  async ({
    token,
    params,
    frame,
  }: Pick<Visit, "params" | "frame"> & { readonly token: string }): Promise<Reply> => {
    const followed = await followLink(world)(token, "facts");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const all = await world.nominations.files(followed.link.subjectId);
    const file = all.find(({ id }) => id === params["file"]);
    if (file?.state !== "accepted") throw new NotFound("file");
    return seeOther(await world.files.viewUrl(file));
  };

export const handler = page({
  name: "open-written-file",
  for: "link",
  run: inject(dependencies, openWrittenFile),
});
