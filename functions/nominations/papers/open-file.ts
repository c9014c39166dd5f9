import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { findReadable } from "../find-nomination.ts";
import { openSealedFile } from "../open-sealed-file.ts";

const dependencies = [
  providers.digester,
  providers.files,
  providers.nominations,
  providers.registry,
];

/** Leads to exactly the checked bytes of a file, for those who may read its nomination. */
export const openFile =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, params }: SignedInVisit): Promise<Reply> => {
    const nomination = await findReadable(world)(viewer, params["id"]);
    const all = await world.nominations.files(nomination.id);
    const files = all.filter((file) => file.state === "accepted");
    const file = files.find(({ id }) => id === params["file"]);
    if (!file) throw new NotFound("file");
    for (let number = nomination.dossierVersion; number > 0; number -= 1) {
      const dossier = await world.nominations.dossier(nomination.id, number);
      const sealed = files.filter(({ id }) => dossier?.fileIds.includes(id) === true);
      if (sealed.includes(file)) return openSealedFile(world)(dossier, sealed, file.id);
    }
    return seeOther(await world.files.viewUrl(file));
  };

export const handler = page({
  name: "open-file",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, openFile),
});
