import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { findPeopleList } from "../find-people-list.ts";

const dependencies = [providers.files, providers.peopleLists];

/** Leads to exactly the checked bytes of a paper that stands for a whole list. */
const openListFile =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, params }: SignedInVisit): Promise<Reply> => {
    const { list } = await findPeopleList(world)(viewer, params["list"]);
    const all = await world.peopleLists.files(list.id);
    const file = all.find(({ id }) => id === params["file"]);
    if (file?.state !== "accepted") throw new NotFound("file");
    return seeOther(await world.files.viewUrl(file));
  };

export const handler = page({
  name: "open-list-file",
  for: "signed-in",
  run: inject(dependencies, openListFile),
});
