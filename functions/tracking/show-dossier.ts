import * as providers from "../adapters/providers.ts";
import { loadReadableNomination } from "../nominations/dossier/find-nomination.ts";
import { showNomination, statusProviders } from "./show-nomination.ts";
import { type DepsFrom, inject } from "../platform/inject.ts";
import { page, type SignedInRequest } from "../platform/page.ts";
import { audiences } from "../platform/pure/audiences.ts";
import type { Reply } from "../platform/reply.ts";
import { loadCertificates } from "../decisions/certificates/load-certificates.ts";

const dependencies = [...statusProviders, providers.drawCode, providers.publicUrl];

/** Shows a nomination's page, led by its certificate once it has one. */
export async function showDossier(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest,
): Promise<Reply> {
  const { viewer, params, pageContext } = request;
  const { id, ending, decisionId } = await loadReadableNomination(deps, viewer, params["id"]);
  const query = { decisionId, only: id, isMock: pageContext.mock };
  const loadAward = async () => {
    const certificate = ending === "decided" ? await loadCertificates(deps, query) : undefined;
    return certificate && { certificate, code: deps.drawCode(certificate.verifyUrl) };
  };
  return showNomination(deps, request, loadAward);
}

export const handler = page({
  name: "show-dossier",
  for: audiences.dossierReaders,
  prefetch: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, showDossier),
});
