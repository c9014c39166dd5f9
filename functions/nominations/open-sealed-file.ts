import type { AcceptedFile, DossierVersion } from "../../schemas/dossier.ts";
import { Altered, NotFound } from "../platform/pure/errors.ts";
import { type Reply, seeOther } from "../platform/reply.ts";
import type { World } from "../ports/deps.ts";
import { dossierHash } from "./submit/submission.rules.ts";

/** Leads to a file of a submitted dossier, as long as all its files are those that were sealed. */
export const openSealedFile =
  (world: Pick<World, "digester" | "files">) =>
  async (
    dossier: DossierVersion | undefined,
    files: readonly AcceptedFile[],
    id: string | undefined,
  ): Promise<Reply> => {
    const file = files.find((one) => one.id === id);
    if (!file || !dossier) throw new NotFound("file");
    if (dossierHash({ ...dossier, files }, world.digester) !== dossier.hash) {
      throw new Altered("dossier");
    }
    return seeOther(await world.files.viewUrl(file));
  };
