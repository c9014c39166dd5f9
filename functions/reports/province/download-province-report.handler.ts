import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { docxReply, type Reply } from "#functions/platform/reply.ts";
import { readYear } from "#functions/registry/show/registry-view.rules.ts";
import { type AuthorisedRequest, page } from "#functions/serving/page.ts";
import { loadBlocsWithPledges } from "#functions/votes/session/bloc-pledges.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { findLatestIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadValidGrants } from "../grants/load-grants.ts";
import { buildProvinceReport } from "./province-document.rules.ts";
import type { ProvinceRecords } from "./province-report.rules.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.makeDocument,
  providers.registry,
  providers.submissions,
];
type ReportDeps = DepsFrom<typeof dependencies>;

export async function downloadProvinceReport(
  deps: ReportDeps,
  { query, seat, viewer }: AuthorisedRequest,
): Promise<Reply> {
  const allianceId = query.get("alliance") ?? seat.organisationId;
  const alliance =
    findViewerSeat(viewer, ["reviewer"], allianceId) && (await deps.registry.findOrganisation(allianceId));
  if (alliance?.kind !== "provincial-alliance")
    throw new NotFound("The province was not found, or the viewer does not review there");
  const thisYear = Number(toLocalDate(deps.clock.now()).slice(0, 4));
  const year = query.has("year") ? readYear(query) : thisYear;
  if (year === undefined) throw new InvalidInput('Query parameter "year" must be a year from 2000 to 2099');
  const issuerCode = findLatestIssuerCode(await deps.submissions.listByAlliance(alliance.id), alliance.id);
  const report = buildProvinceReport({ ...(await loadRecords(deps, alliance, year)), issuerCode });
  return docxReply(await deps.makeDocument(report), `bao-cao-thi-dua-khen-thuong-${year}.docx`);
}

async function loadRecords(deps: ReportDeps, alliance: Organisation, year: number): Promise<ProvinceRecords> {
  // A sent paper stays with its issuer, also after a merger.
  const issuerIds = [alliance.id, ...alliance.predecessors];
  const [blocs, ...lists] = await Promise.all([
    loadBlocsWithPledges(deps, alliance, { year }),
    ...issuerIds.map((id) => deps.submissions.listSentForYear(id, year)),
  ]);
  const sent = lists.flat();
  const { grants, voidedIds } = await loadValidGrants(deps, sent);
  const organisations = await deps.registry.findOrganisations([
    ...blocs.map(({ bloc }) => bloc.leader),
    ...grants.map(({ organisationId }) => organisationId),
  ]);
  const today = toLocalDate(deps.clock.now());
  return { alliance, year, today, blocs, sent, grants, voidedIds, organisations };
}

export const handler = page({
  name: "download-province-report",
  for: audiences.reviewers,
  run: inject(dependencies, downloadProvinceReport),
});
