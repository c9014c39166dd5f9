import { Id } from "../../../schemas/primitives.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { organisationLineage } from "../../../schemas/rules/award-history.rules.ts";
import * as providers from "../../adapters/providers.ts";
import { loadReadableNomination, mayReadNomination } from "../../nominations/dossier/find-nomination.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { toFileSlug } from "../../platform/pure/files/file-name.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";
import { pdfReply, type Reply } from "../../platform/reply.ts";
import { loadCertificates } from "./load-certificates.ts";

type PrintRequest = Pick<SignedInRequest<{ id: string }>, "viewer" | "params" | "pageContext">;

const dependencies = [
  providers.archive,
  providers.decisions,
  providers.extractDecisionData,
  providers.nominations,
  providers.drawCertificates,
  providers.publicUrl,
  providers.registry,
];

/**
 * Returns a PDF with one nomination's certificate, or with those of a decision that the viewer may
 * read: all for the desk, their own awardees' for an officer or a reviewer.
 */
export async function printCertificates(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params, pageContext }: PrintRequest,
): Promise<Reply> {
  const nomination = pagePathname(pageContext).startsWith(routes.nominations())
    ? await loadReadableNomination(deps, viewer, params.id)
    : undefined;
  if (nomination && nomination.ending !== "decided")
    throw new NotFound(`Nomination ${nomination.id} has no certificate because it did not end in a decision`);
  const decisionId = nomination ? nomination.decisionId : Id.safeParse(params.id).data;
  const certificates = await loadCertificates(deps, {
    decisionId,
    only: nomination ? [nomination.id] : await loadOwnAwardeeIds(deps, viewer, decisionId),
    isMock: pageContext.mock,
    readSignedDocument: async (file) => deps.extractDecisionData(await deps.archive.read(file)),
  });
  if (!certificates) throw new NotFound("The decision has no matching certificate to print");
  const [holder] = certificates.holders;
  const name = toFileSlug(`${certificates.award} ${nomination && holder ? holder.rollNumber : certificates.number}`);
  return pdfReply(await deps.drawCertificates(certificates), `${name}.pdf`);
}

/** Undefined for the desk, which prints all. */
async function loadOwnAwardeeIds(
  deps: DepsFrom<typeof dependencies>,
  viewer: PrintRequest["viewer"],
  decisionId: Id | undefined,
): Promise<Id[] | undefined> {
  if (findDeskSeat(viewer)) return undefined;
  const seatIds = viewer.seats.map(({ organisationId }) => organisationId);
  const [decision, alliances] = await Promise.all([
    decisionId === undefined ? undefined : deps.decisions.find(decisionId),
    deps.registry.listAlliances(),
  ]);
  const alliancesById = new Map(alliances.map((alliance) => [alliance.id, alliance]));
  const provinces = seatIds.flatMap((id) => organisationLineage(id, alliancesById)).map(({ province }) => province);
  // Narrowed first, so that a national list costs only the reads of one province.
  const candidates = await deps.nominations.findMany(
    (decision?.awardees ?? [])
      .filter(({ nominee, province }) => seatIds.includes(nominee.organisationId) || provinces.includes(province))
      .map(({ nominationId }) => nominationId),
  );
  const ids: Id[] = [];
  for (const candidate of candidates) if (await mayReadNomination(deps, viewer, candidate)) ids.push(candidate.id);
  if (ids.length === 0) throw new Forbidden("The decision lists none of the viewer's awardees");
  return ids;
}

export const handler = page({
  name: "print-certificates",
  for: audiences.dossierReaders,
  run: inject(dependencies, printCertificates),
});
