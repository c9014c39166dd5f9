import * as providers from "#functions/adapters/providers.ts";
import { versionFieldName } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { formatNotesQuery, parseNotesQuery } from "#functions/platform/pure/tables/table-notes.ts";
import { seeOther, htmlReply, xlsxReply, type Reply } from "#functions/platform/reply.ts";
import { readUploadedTable } from "#functions/serving/http/uploaded-table.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { findOrganiserSeat } from "#functions/votes/session/session-body.rules.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import type { Criterion, ScoringScale } from "#schemas/nominations/scale.ts";
import type { Cluster, PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { parseScaleSheet, buildScaleWorkbook, scaleTable } from "./scale-sheet.rules.ts";
import { scaleSheetText } from "./scale.messages.ts";
import { ScalePage } from "./scale.page.tsx";

const dependencies = [providers.makeWorkbook, providers.readTable, providers.registry];

type ScaleDeps = DepsFrom<typeof dependencies>;
type ScaleRequest = SignedInRequest<{ year: string; cluster: string }>;

/** A cluster's scale for one year, with the seat in which the viewer edits it. */
type ScaleEdit = {
  readonly cluster: Cluster;
  readonly year: number;
  readonly seat: PersonRole;
  readonly scale: ScoringScale | undefined;
  readonly lastYearsScale: ScoringScale | undefined;
};

type NewCriteria = { readonly criteria: Criterion[]; readonly notes: readonly TableNote[] };

/**
 * Lets a cluster's leader or those who oversee it set its scoring scale for a year, until the first points are given.
 */
export async function editScale(deps: ScaleDeps, request: ScaleRequest): Promise<Reply> {
  const { method, path, form } = request;
  const edit = await loadScaleEdit(deps, request);

  const isDownload = path.split("?")[0]?.endsWith(".xlsx");
  if (isDownload) return downloadScale(deps, edit);
  if (method === "GET") return showScale(request, edit);
  if (reusesLastYear(form) && edit.lastYearsScale)
    return saveCriteria(deps, request, edit, { criteria: edit.lastYearsScale.criteria, notes: [] });
  return uploadScale(deps, request, edit);
}

async function loadScaleEdit({ registry }: ScaleDeps, { viewer, params }: ScaleRequest): Promise<ScaleEdit> {
  const year = Number(params.year);
  const cluster = Number.isInteger(year) ? await registry.findCluster(params.cluster, year) : undefined;
  const seat = cluster && findEditorSeat(viewer, cluster);
  if (!cluster || !seat) throw new NotFound("Cluster was not found, or the viewer may not edit its scale");

  const [scale, lastYearsScale] = await Promise.all([
    registry.findScale(params.cluster, year, cluster.allianceId),
    registry.findScale(params.cluster, year - 1, cluster.allianceId),
  ]);
  return { cluster, year, seat, scale, lastYearsScale };
}

/** The desk oversees the national clusters, but not a province's blocs. */
function findEditorSeat(viewer: Viewer, cluster: Cluster): PersonRole | undefined {
  const isNational = cluster.allianceId === undefined;
  return findOrganiserSeat(viewer, cluster) ?? (isNational ? findDeskSeat(viewer) : undefined);
}

async function downloadScale({ makeWorkbook }: ScaleDeps, { year, scale, lastYearsScale }: ScaleEdit): Promise<Reply> {
  const criteria = (scale ?? lastYearsScale)?.criteria ?? [];
  return xlsxReply(await makeWorkbook(buildScaleWorkbook(criteria)), scaleSheetText.fileName(year));
}

function showScale({ pageContext, query }: ScaleRequest, edit: ScaleEdit): Promise<Reply> {
  const props = { ...toPageProps(edit), justSaved: query.has("kept"), notes: parseNotesQuery(query) };
  return htmlReply(pageContext, ScalePage, props);
}

async function uploadScale(deps: ScaleDeps, request: ScaleRequest, edit: ScaleEdit): Promise<Reply> {
  const { pageContext, readUpload } = request;
  const table = await readUploadedTable(deps, readUpload, scaleTable);
  const { notes } = table;
  const props = { ...toPageProps(edit), notes };
  if (table.outcome !== "read") return htmlReply(pageContext, ScalePage, { ...props, refusal: table }, 422);

  const parsed = parseScaleSheet(table.rows);
  if (parsed.outcome !== "read") return htmlReply(pageContext, ScalePage, { ...props, problem: parsed }, 422);

  return saveCriteria(deps, request, edit, { criteria: parsed.criteria, notes });
}

async function saveCriteria(
  { registry }: ScaleDeps,
  { pageContext, params, form }: ScaleRequest,
  { cluster, year, seat, scale }: ScaleEdit,
  { criteria, notes }: NewCriteria,
): Promise<Reply> {
  const clusterId = params.cluster;
  const { allianceId } = cluster;
  const redirect = seeOther(`${routes.registryClusterScale(year, clusterId)}?kept${formatNotesQuery(notes)}`);
  const isSame = (other: ScoringScale | undefined) =>
    other?.used !== true && canonicalJson(other?.criteria) === canonicalJson(criteria);
  if (isSame(scale)) return redirect;

  const facts = {
    name: `${scaleSheetText.list}: ${cluster.name}, ${year}`,
    ...(allianceId !== undefined && { ownedBy: allianceId }),
  };
  const audit = { actor: actorFromSeat(seat), facts };
  try {
    await registry.saveScale({ clusterId, allianceId, year, criteria }, audit, readShownVersion(form));
    return redirect;
  } catch (error) {
    const wasUsedOrChanged = error instanceof IllegalMove || error instanceof StaleWrite;
    if (!wasUsedOrChanged) throw error;

    const current = (await registry.findScale(clusterId, year, allianceId)) ?? scale;
    if (isSame(current)) return redirect;
    const props = { cluster, year, scale: current, previousScale: undefined, unsaved: criteria };
    return htmlReply(pageContext, ScalePage, props, 409);
  }
}

/** Returns the version of the scale that the page showed. It offers last year's only while there is none. */
function readShownVersion(form: URLSearchParams): number | undefined {
  if (reusesLastYear(form)) return 0;
  return form.has(versionFieldName) ? Number(form.get(versionFieldName)) : undefined;
}

const reusesLastYear = (form: URLSearchParams): boolean => form.get("take") === "last";

const toPageProps = ({ cluster, year, scale, lastYearsScale }: ScaleEdit) => ({
  cluster,
  year,
  scale,
  previousScale: scale ? undefined : lastYearsScale,
});

export const handler = page({
  name: "edit-scale",
  for: audiences.scaleEditors,
  files: true,
  run: inject(dependencies, editScale),
});
