import type { AcceptedFile, DossierVersion } from "../../schemas/dossier.ts";
import { Altered, NotFound } from "../platform/pure/errors.ts";
import { type Reply, seeOther } from "../platform/reply.ts";
import type { Deps } from "../ports/deps.ts";
import { hashDossier } from "./submit/submission.rules.ts";

/**
 * Redirects to a file of a submitted dossier version, after verifying the version's hash. Throws
 * `Altered` on a mismatch.
 */
export const redirectToSubmittedFile =
  (deps: Pick<Deps, "digester" | "files">) =>
  async (
    dossier: DossierVersion | undefined,
    files: readonly AcceptedFile[],
    id: string | undefined,
  ): Promise<Reply> => {
    const file = files.find((candidate) => candidate.id === id);
    if (!file || !dossier)
      throw new NotFound("The dossier version or the requested file was not found");
    if (hashDossier({ ...dossier, files }, deps.digester) !== dossier.hash) {
      throw new Altered(
        `Version ${dossier.number} of nomination ${dossier.nominationId} does not match its hash`,
      );
    }
    return seeOther(await deps.files.createViewUrl(file));
  };
