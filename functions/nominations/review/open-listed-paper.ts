import type { Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followReviews } from "../follow-review-link.ts";
import { openList } from "./open-list.ts";

/** Stands in a path where one dossier is named, for the papers that all people on a list share. */
export const everybody = "all";

type LinkVisit = Pick<Visit, "params" | "frame"> & { readonly token: string };

/** A paper that stands for everybody on a list, for whoever reviews them. */
export const openListedPaper =
  (
    world: Pick<
      World,
      "clock" | "digester" | "files" | "links" | "nominations" | "peopleLists" | "registry"
    >,
  ) =>
  async ({ token, params, frame }: LinkVisit): Promise<Reply> => {
    const followed = await followReviews(world)(token);
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { list } = await openList(world)(followed.link, params["nomination"]);
    const all = await world.peopleLists.files(list.id);
    const file = all.find(({ id, removed }) => id === params["file"] && !removed);
    if (file?.state !== "accepted") throw new NotFound("file");
    return seeOther(await world.files.viewUrl(file));
  };
