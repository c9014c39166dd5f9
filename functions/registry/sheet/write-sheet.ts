import { Id, Line } from "../../../schemas/primitives.ts";
import type { RegistrySheet } from "../../../schemas/registry-sheet.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { IllegalMove, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { keeperOf, keptProvinces } from "../kept-provinces.ts";
import { WriteSheetPage, WritingSheetPage } from "./write-sheet.page.tsx";

/** A page answers within that long; whoever waits then sees how far it is, and the next visit goes on. */
const secondsOfWriting = 15;

const dependencies = [providers.clock, providers.registry, providers.registrySheets];

/**
 * Shows what a checked list changes, and makes all of it count at once. From then on it is written by this page, by
 * the next change of the registry or by the sweep, whichever comes first: nobody sees only a half of it for long.
 */
export const writeSheet =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form, path }: SignedInVisit): Promise<Reply> => {
    const { registrySheets } = world;
    const provinces = await keptProvinces(world)(viewer);
    const { data: id = "" } = Id.safeParse(params["sheet"]);
    const sheet = id === "" ? undefined : await registrySheets.find(id);
    const isOwn = sheet?.by === viewer.person.id;
    if (!isOwn || !sheet.provinces.every((one) => provinces.includes(one)))
      throw new NotFound("sheet");
    if (sheet.state === "counted") {
      const written = await registrySheets.writeOn(secondsOfWriting, sheet.id);
      if (written === 1) return show(WriteSheetPage({ frame, sheet }));
      const reply = await show(WritingSheetPage({ frame, written }));
      return { ...reply, headers: { ...reply.headers, refresh: "1" } };
    }
    if (method === "GET") return show(WriteSheetPage({ frame, sheet }));
    const reason = Line.parse(form.get("reason") ?? "");
    if (reason.length < 5 || reason.length > 500)
      return show(WriteSheetPage({ frame, sheet, reason }), 422);
    try {
      await registrySheets.count(sheet, {
        kind: "listed",
        actor: keeperOf(viewer),
        facts: { ...factsOf(sheet), reason },
      });
    } catch (error) {
      if (!(error instanceof StaleWrite || error instanceof IllegalMove)) throw error;
      // A second click finds that the first one did it.
      const now = await registrySheets.find(id);
      if (now?.state !== "counted") return show(WriteSheetPage({ frame, sheet, stale: true }), 409);
    }
    return seeOther(path);
  };

const factsOf = ({ id, provinces, counts }: RegistrySheet) => ({
  sheet: id,
  provinces: provinces.join(", "),
  ...Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, String(count)])),
});

export const handler = page({
  name: "write-sheet",
  for: "signed-in",
  run: inject(dependencies, writeSheet),
});
