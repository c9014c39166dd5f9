import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pdf, seeOther, show, type Reply } from "../../platform/reply.ts";
import { LinkProblemPage } from "../../auth/link-problem.page.tsx";
import { composeDecision } from "../compose-decision.ts";
import { followSignLink, signerBy } from "./approve-decision.ts";

type LinkVisit = Pick<Visit, "frame"> & { readonly token: string };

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

/** The decision as it will be, drawn, for whoever is asked to sign it. */
export const showDraft =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, token }: LinkVisit): Promise<Reply> => {
    const followed = await followSignLink(world)(token);
    if (followed.outcome === "dead") {
      return show(LinkProblemPage({ frame, why: followed.why, contact: undefined }), 410);
    }
    if (followed.outcome === "signed") return seeOther(`/sign/${token}`);
    const { decision, link } = followed;
    if (decision.awardees.length === 0) throw new NotFound("draft");
    const day = dayOf(world.clock.now());
    const signer = await signerBy(world.registry, link, day);
    const paper = await composeDecision(world)(decision, { signer, day, mode: "draft" });
    return pdf(await world.drawDecision(paper), "du-thao-quyet-dinh.pdf");
  };

export const handler = page({
  name: "show-draft",
  for: "link",
  run: inject(dependencies, showDraft),
});
