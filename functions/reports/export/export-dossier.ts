import { filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { loadEventNames, loadRecentVersions } from "#functions/tracking/load-status.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { ExportEntry } from "#schemas/documents/export.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { renderDossierPage } from "./dossier.page.tsx";
import { describeDossier } from "./dossier.rules.ts";
import { buildPaperEntries, buildRow, buildUnitRow, seasonPagePath } from "./entries.rules.ts";
import { buildGeneratedFile, type ExportContext, type ExportDeps } from "./export-context.ts";
import { linkDecisions } from "./export-decision.ts";
import { linkSubmission } from "./export-submission.ts";
import { buildSeasonLine } from "./export.page.tsx";

export async function exportDossier(
  deps: ExportDeps,
  context: ExportContext,
  season: Season,
  nomination: Nomination,
): Promise<ExportEntry[]> {
  const { id, ownerId, province, dossierVersion } = nomination;
  const [newestFirst, files, events, units, decisions, submission] = await Promise.all([
    loadRecentVersions(deps.nominations, nomination),
    deps.nominations.listFiles(id),
    deps.nominations.listEvents(id),
    deps.registry.findOrganisations([ownerId]),
    linkDecisions(deps, season, nomination),
    linkSubmission(deps, context, season, nomination),
  ]);
  const links = [...decisions, ...submission];
  const versions = newestFirst.toReversed();
  const names = await loadEventNames(deps.registry)(events, [ownerId]);

  const { record, folder, papers } = describeDossier({ nomination, season, versions, files, events, names, links });
  const { reference, name, state, history } = record;

  const intactVersions = versions.filter(
    (version) => hashDossier({ ...version, files: filesOfVersion(version, files) }, deps.hasher) === version.hash,
  );
  const faults: ExportEntry[] =
    intactVersions.length < dossierVersion
      ? [{ kind: "fault", text: `${folder}: a submitted version is missing or does not match its hash` }]
      : [];

  const firstDay = toLocalDate(versions[0]?.submittedAt ?? nomination.createdAt);
  const row = {
    id,
    reference,
    name,
    award: record.award.name,
    season: season.name,
    unit: ownerId,
    province,
    state,
    decision: record.decision,
    first: { day: firstDay },
    last: { day: history.at(-1)?.day ?? firstDay },
    documents: papers.length,
    path: folder,
  };

  const pagePath = `${folder}/ho-so.html`;
  return [
    ...faults,
    buildGeneratedFile(pagePath, renderDossierPage(record, seasonPagePath(season))),
    buildGeneratedFile(`${folder}/ho-so.json`, `${JSON.stringify(record, null, 2)}\n`),
    ...buildPaperEntries(id, papers),
    buildRow("dossiers", row, reference),
    ...history.map(({ day, title, by, lines }) =>
      buildRow("history", { id, day: { day }, title, by, details: lines.join("\n") }),
    ),
    ...units.map(buildUnitRow),
    ...buildSeasonLine(season, {
      section: "dossiers",
      key: reference,
      text: `${shortAwardName(nomination.award).vi} · ${state}`,
      links: [{ path: pagePath, title: `${reference} ${name}` }],
    }),
  ];
}
