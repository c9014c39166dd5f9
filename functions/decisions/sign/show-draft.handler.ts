import * as providers from "#functions/adapters/providers.ts";
import { deadLinkReply } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pdfReply, seeOther, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { resolveSignLink, loadSignerForLink } from "./approve-decision.ts";

type LinkRequest = Pick<PageRequest, "pageContext"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.drawDecision,
  providers.links,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** Returns the draft decision as a PDF to the holder of a signing link. */
export async function showDraft(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, token }: LinkRequest,
): Promise<Reply> {
  const resolved = await resolveSignLink(deps, token);
  if (resolved.outcome === "dead") {
    return deadLinkReply(pageContext, resolved.why);
  }
  if (resolved.outcome === "signed") return seeOther(routes.signLink(token));
  const { decision, link } = resolved;
  if (decision.awardees.length === 0) throw new NotFound(`Decision ${decision.id} has no awardees left`);
  const day = toLocalDate(deps.clock.now());
  const signer = await loadSignerForLink(deps.registry, link, day);
  const paper = await composeDecision(deps, decision, { signer, day, mode: "draft" });
  return pdfReply(await deps.drawDecision(paper), "du-thao-quyet-dinh.pdf");
}

export const handler = page({
  name: "show-draft",
  for: "link",
  run: inject(dependencies, showDraft),
});
