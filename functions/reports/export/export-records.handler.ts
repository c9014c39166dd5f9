import * as z from "zod";
import { inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Page } from "#functions/ports/paging.ts";
import { step } from "#functions/serving/step.ts";
import {
  type ExportEntry,
  ExportPage,
  type ExportPart,
  ExportPlan,
  ExportRecordsInput,
  SignedLinks,
  type WorkbookRow,
} from "#schemas/documents/export.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { buildAwardWorkbook } from "./awards.rules.ts";
import { buildTableHeaders } from "./entries.rules.ts";
import {
  buildGeneratedFile,
  type ExportContext,
  type ExportDeps,
  exportProviders,
  type ExportRecord,
  isInScope,
  listIssuerIds,
  loadExportContext,
} from "./export-context.ts";
import { exportDecision, listExportedDecisions } from "./export-decision.ts";
import { exportDossier } from "./export-dossier.ts";
import { earlierAwardParts, readEarlierAwards } from "./export-earlier-awards.ts";
import { exportSubmission } from "./export-submission.ts";
import { exportMeeting, exportSession } from "./export-votes.ts";
import { buildIndexPages, buildWorkbookLink } from "./export.page.tsx";

/** Lambda returns at most 6 MB, and one more record follows the last check. */
const maxPageBytes = 2_000_000;
const maxPageSeconds = 60;

/** Serves the `export` command: plans an export, reads one page of a part, signs download links or makes a workbook. */
export async function exportRecords(
  deps: ExportDeps,
  input: ExportRecordsInput,
): Promise<ExportPage | ExportPlan | SignedLinks> {
  if (input.action === "sign")
    return { urls: await Promise.all(input.sources.map(async (source) => (await deps.signDownload(source)) ?? null)) };
  if (input.action === "workbook") return exportWorkbook(deps, input.number, input.rows);

  const context = await loadExportContext(deps, input.scope);
  if (input.action === "plan") return planExport(deps, context);
  const { part, after } = input;
  return part.section === "earlierAwards"
    ? readEarlierAwards(deps, context, part.id, after)
    : readPage(deps, context, part, after);
}

async function planExport(deps: ExportDeps, context: ExportContext): Promise<ExportPlan> {
  const { alliances, allianceId, successor, year } = context;
  const lists = await mapInBatches([undefined, ...alliances], (alliance) => deps.registry.listSeasons(alliance?.id));
  const allSeasons = lists.flat();
  const seasons = allSeasons.filter((season) => year === undefined || season.year === year);

  const otherNationalSeasons = allSeasons.filter(
    (season) => season.allianceId === undefined && !seasons.includes(season),
  );
  const amendmentParts = await listAmendmentParts(deps, context, otherNationalSeasons);
  if (year !== undefined && seasons.length === 0 && amendmentParts.length === 0)
    throw new NotFound(`No season is of ${year}`);

  const allianceName = alliances.find(({ id }) => id === allianceId)?.name;
  return {
    parts: [
      ...seasons.flatMap((season) => listSeasonParts(context, season)),
      ...amendmentParts,
      ...listIssuerIds(context).map((id): ExportPart => ({ section: "submissions", id })),
      ...(year === undefined ? earlierAwardParts : []),
    ],
    entries: [...buildTableHeaders(year), ...buildIndexPages({ at: deps.clock.now(), seasons, allianceName, year })],
    successor: successor && { id: successor.id, province: successor.province },
  };
}

/** Returns a part for each season of another year that had a decision amended in the exported year. */
async function listAmendmentParts(
  deps: ExportDeps,
  context: ExportContext,
  seasons: readonly Season[],
): Promise<ExportPart[]> {
  const parts = await mapInBatches(seasons, async (season): Promise<ExportPart[]> => {
    const amendments = await listExportedDecisions(deps, context, season);
    return amendments.length > 0 ? [{ section: "decisions", id: season.id }] : [];
  });
  return parts.flat();
}

function listSeasonParts(context: ExportContext, { id, allianceId }: Season): ExportPart[] {
  const isNationalSeason = allianceId === undefined;
  // A province's export leaves out national votes, because they are about other provinces too.
  const includesVotes = !isNationalSeason || context.allianceId === undefined;
  return [
    ...(isNationalSeason ? [{ section: "decisions", id } as const] : []),
    ...(includesVotes ? [{ section: "votes", id } as const] : []),
    { section: "dossiers", id },
  ];
}

async function exportWorkbook(deps: ExportDeps, number: number, rows: readonly WorkbookRow[]): Promise<ExportPage> {
  const path = `bang/khen-thuong${number === 1 ? "" : `-${number}`}.xlsx`;
  const bytes = await deps.makeWorkbook(buildAwardWorkbook(rows));
  return { records: rows.length, entries: [buildGeneratedFile(path, bytes), buildWorkbookLink(path, number)] };
}

/** Records are read in the order of their ids, so one that is added meanwhile displaces no other. */
async function readPage(deps: ExportDeps, context: ExportContext, part: ExportPart, after = ""): Promise<ExportPage> {
  const startedAt = deps.clock.now();
  const { items, next } = await listRecords(deps, context, part, after);

  const loaded: ExportEntry[][] = [];
  const toPage = (cursor: Id | undefined) => ({ records: loaded.length, entries: loaded.flat(), next: cursor });
  let sizeBytes = 0;
  for (const { id, load } of items.filter((one) => one.id > after).toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
    const entries = await load();
    if (entries.length > 0) loaded.push(entries);
    sizeBytes += Buffer.byteLength(JSON.stringify(entries));
    if (sizeBytes > maxPageBytes || secondsBetween(startedAt, deps.clock.now()) > maxPageSeconds) return toPage(id);
  }
  return toPage(next);
}

async function listRecords(
  deps: ExportDeps,
  context: ExportContext,
  { section, id }: ExportPart,
  after: string,
): Promise<Page<ExportRecord>> {
  if (section === "submissions") {
    const submissions = await deps.submissions.listByAlliance(id);
    return { items: toRecords(submissions, (one) => exportSubmission(deps, context, one)) };
  }

  const season = await deps.registry.findSeason(id);
  if (!season) throw new NotFound(`Season ${id} was not found`);
  if (section === "decisions") {
    const decisions = await listExportedDecisions(deps, context, season);
    return { items: toRecords(decisions, (one) => exportDecision(deps, context, season, one.id)) };
  }
  if (section === "votes") return { items: await listVoteRecords(deps, season) };

  const page = await deps.nominations.listSubmitted(id, after);
  const readable = page.items.filter((one) => isInScope(context, one));
  return { ...page, items: toRecords(readable, (one) => exportDossier(deps, context, season, one)) };
}

async function listVoteRecords(deps: ExportDeps, season: Season): Promise<ExportRecord[]> {
  const [sessions, meetings] = await Promise.all([
    deps.sessions.listBySeason(season.id),
    deps.sessions.listMeetings(season.id),
  ]);
  const confirmed = meetings.filter((one) => one.confirmed);
  return [
    ...toRecords(sessions, (one) => exportSession(deps, season, one.id)),
    ...toRecords(confirmed, (one) => exportMeeting(deps, season, one)),
  ];
}

function toRecords<Item extends { readonly id: Id }>(
  items: readonly Item[],
  load: (item: Item) => Promise<ExportEntry[]>,
): ExportRecord[] {
  return items.map((item) => ({ id: item.id, load: () => load(item) }));
}

export const handler = step({
  name: "export-records",
  input: ExportRecordsInput,
  output: z.union([ExportPlan, ExportPage, SignedLinks]),
  run: inject(exportProviders, exportRecords),
});
