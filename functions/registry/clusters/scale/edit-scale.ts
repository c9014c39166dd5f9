import * as providers from "#functions/adapters/providers.ts";
import { versionFieldName } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { formatNotesQuery, parseNotesQuery } from "#functions/platform/pure/tables/table-notes.ts";
import { seeOther, htmlReply, xlsxReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { readUploadedTable } from "#functions/serving/http/uploaded-table.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { findOrganiserSeat } from "#functions/votes/session/session-body.rules.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import type { Criterion, ScoringScale } from "#schemas/nominations/scale.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { parseScaleSheet, buildScaleWorkbook, scaleTable } from "./scale-sheet.rules.ts";
import { scaleSheetText } from "./scale.messages.ts";
import { ScalePage } from "./scale.page.tsx";

const dependencies = [providers.makeWorkbook, providers.readTable, providers.registry];

/**
 * Lets a cluster's leader or those who oversee it set its scoring scale for a year, until the first points are given.
 */
export async function editScale(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ year: string; cluster: string }>,
): Promise<Reply> {
  const { pageContext, viewer, method, params, path, query, form, readUpload } = request;
  const { registry } = deps;
  const year = Number(params.year);
  const id = params.cluster;
  const cluster = Number.isInteger(year) ? await registry.findCluster(id, year) : undefined;
  const seat =
    cluster &&
    (findOrganiserSeat(viewer, cluster) ?? (cluster.allianceId === undefined ? findDeskSeat(viewer) : undefined));
  if (!cluster || !seat) throw new NotFound("Cluster was not found, or the viewer may not edit its scale");

  const [scale, previousYear] = await Promise.all([
    registry.findScale(id, year, cluster.allianceId),
    registry.findScale(id, year - 1, cluster.allianceId),
  ]);
  const previousScale = scale ? undefined : previousYear;

  const isDownload = path.split("?")[0]?.endsWith(".xlsx");
  if (isDownload) {
    const { criteria } = scale ?? previousScale ?? { criteria: [] };
    return xlsxReply(await deps.makeWorkbook(buildScaleWorkbook(criteria)), scaleSheetText.fileName(year));
  }

  const pageProps = { cluster, year, scale, previousScale };
  if (method === "GET")
    return htmlReply(pageContext, ScalePage, {
      ...pageProps,
      justSaved: query.has("kept"),
      notes: parseNotesQuery(query),
    });

  const isReuse = form.get("take") === "last";
  // Last year's scale is offered only while there is none.
  const shownVersion = isReuse ? 0 : readShownVersion(form);
  const saveCriteria = async (criteria: Criterion[], notes: readonly TableNote[] = []): Promise<Reply> => {
    const saved = seeOther(`${routes.registryClusterScale(year, id)}?kept${formatNotesQuery(notes)}`);
    // A resubmitted form changes nothing, so nothing is written.
    if (scale && !scale.used && canonicalJson(scale.criteria) === canonicalJson(criteria)) return saved;

    const newScale = { clusterId: id, allianceId: cluster.allianceId, year, criteria };
    const facts = {
      name: `${scaleSheetText.list}: ${cluster.name}, ${year}`,
      ...(cluster.allianceId !== undefined && { ownedBy: cluster.allianceId }),
    };

    try {
      await registry.saveScale(newScale, { actor: actorFromSeat(seat), facts }, shownVersion);
    } catch (error) {
      if (!(error instanceof IllegalMove) && !(error instanceof StaleWrite)) throw error;
      // The scale was used or changed concurrently; show its current state.
      const current = await reloadScale(deps, scale, newScale);
      return htmlReply(pageContext, ScalePage, { ...pageProps, ...current, unsaved: criteria }, 409);
    }
    return saved;
  };
  if (isReuse && previousYear) return saveCriteria(previousYear.criteria);

  const table = await readUploadedTable(deps, readUpload, scaleTable);
  const { notes } = table;
  if (table.outcome !== "read") return htmlReply(pageContext, ScalePage, { ...pageProps, refusal: table, notes }, 422);
  const parsed = parseScaleSheet(table.rows);
  return parsed.outcome === "read"
    ? saveCriteria(parsed.criteria, notes)
    : htmlReply(pageContext, ScalePage, { ...pageProps, problem: parsed, notes }, 422);
}

const readShownVersion = (form: URLSearchParams): number | undefined =>
  form.has(versionFieldName) ? Number(form.get(versionFieldName)) : undefined;

const reloadScale = async (
  { registry }: Pick<Deps, "registry">,
  fallback: ScoringScale | undefined,
  { clusterId, allianceId, year }: Pick<ScoringScale, "allianceId" | "clusterId" | "year">,
) => ({
  scale: (await registry.findScale(clusterId, year, allianceId)) ?? fallback,
  previousScale: undefined,
});

export const handler = page({
  name: "edit-scale",
  for: audiences.scaleEditors,
  files: true,
  run: inject(dependencies, editScale),
});
