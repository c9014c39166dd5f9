import type { Criterion, Scale } from "../../../schemas/scale.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { IllegalMove, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { actorIn, deskSeat, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, spreadsheet, type Reply } from "../../platform/reply.ts";
import { sentTable } from "../../platform/sent-table.ts";
import type { World } from "../../ports/deps.ts";
import { readScale, scaleWorkbook } from "./scale-sheet.rules.ts";
import { ScalePage } from "./scale.page.tsx";
import { scaleSheet } from "./scale.messages.ts";

const dependencies = [providers.makeWorkbook, providers.readTable, providers.registry];

/** By what a cluster scores in a year: said by its leader or the desk, until the first points are given. */
export const keepScale =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { frame, viewer, method, params, path, query, form, uploaded } = visit;
    const { registry } = world;
    const year = Number(params["year"]);
    const id = params["cluster"] ?? "";
    const cluster = Number.isInteger(year) ? await registry.cluster(id, year) : undefined;
    const seat = cluster && (seatOf(viewer, ["cluster-voter"], cluster.leader) ?? deskSeat(viewer));
    if (!cluster || !seat) throw new NotFound("cluster");
    const [scale, before] = await Promise.all([
      registry.scale(id, year),
      registry.scale(id, year - 1),
    ]);
    const last = scale ? undefined : before;
    if (path.split("?")[0]?.endsWith(".xlsx")) {
      const { criteria } = scale ?? last ?? { criteria: [] };
      return spreadsheet(
        await world.makeWorkbook(scaleWorkbook(criteria)),
        scaleSheet.fileName(year),
      );
    }
    const shown = { frame, cluster, year, scale, last };
    if (method === "GET") return show(ScalePage({ ...shown, kept: query.has("kept") }));
    const keep = async (criteria: Criterion[]): Promise<Reply> => {
      const wanted = { clusterId: id, year, criteria };
      const facts = { name: `${scaleSheet.list}: ${cluster.name}, ${year}` };
      try {
        await registry.keepScale(wanted, { actor: actorIn(seat), facts });
      } catch (error) {
        if (!(error instanceof IllegalMove) && !(error instanceof StaleWrite)) throw error;
        // Somebody has scored by it, or changed it, a moment ago: the page says what stands.
        return show(ScalePage({ ...shown, ...(await standing(world, shown.scale, wanted)) }), 409);
      }
      return seeOther(`/registry/clusters/${year}/${id}/scale?kept`);
    };
    if (form.get("take") === "last" && last) return keep(last.criteria);
    const table = await sentTable(world)(uploaded);
    const read = table.outcome === "read" ? readScale(table.rows) : table;
    return read.outcome === "read"
      ? keep(read.criteria)
      : show(ScalePage({ ...shown, problem: read }), 422);
  };

const standing = async (
  { registry }: Pick<World, "registry">,
  seen: Scale | undefined,
  { clusterId, year }: Pick<Scale, "clusterId" | "year">,
) => ({ scale: (await registry.scale(clusterId, year)) ?? seen, last: undefined });

export const handler = page({
  name: "keep-scale",
  for: "signed-in",
  files: true,
  run: inject(dependencies, keepScale),
});
