import { Id } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { fileSlug } from "../../platform/pure/file-name.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { pdf, type Reply } from "../../platform/reply.ts";
import { findReadable } from "../../nominations/find-nomination.ts";
import { certificatesPaper } from "./certificates-paper.rules.ts";

type Asked = Pick<SignedInVisit, "viewer" | "params" | "frame">;

const dependencies = [
  providers.decisions,
  providers.nominations,
  providers.drawCertificates,
  providers.publicUrl,
  providers.registry,
];

/** The certificate of one nomination for its readers, or all of a decision for the desk, to be printed. */
export const printCertificates =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, params, frame }: Asked): Promise<Reply> => {
    const { decisions, drawCertificates, publicUrl, registry } = world;
    const nomination = pathOf(frame).startsWith("/nominations/")
      ? await findReadable(world)(viewer, params["id"])
      : undefined;
    if (!nomination && !deskSeat(viewer)) throw new Forbidden("desk");
    if (nomination && nomination.ending !== "decided") throw new NotFound("certificate");
    const id = nomination ? nomination.decisionId : Id.safeParse(params["id"]).data;
    const decision = id === undefined ? undefined : await decisions.find(id);
    if (!decision) throw new NotFound("certificate");
    const [season, organisations] = await Promise.all([
      registry.season(decision.seasonId),
      registry.organisations(decision.awardees.map(({ nominee }) => nominee.organisationId)),
    ]);
    if (!season) throw new NotFound("certificate");
    const mode = frame.mock ? "mock" : "configured";
    const facts = { decision, season, organisations, mode, publicUrl } as const;
    const paper = certificatesPaper(facts, nomination?.id);
    if (!paper) throw new NotFound("certificate");
    const [holder] = paper.holders;
    const name = fileSlug(
      `${paper.award} ${nomination && holder ? holder.rollNumber : paper.number}`,
    );
    return pdf(await drawCertificates(paper), `${name}.pdf`);
  };

export const handler = page({
  name: "print-certificates",
  for: "signed-in",
  run: inject(dependencies, printCertificates),
});
