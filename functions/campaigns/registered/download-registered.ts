import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { spreadsheet, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { findRegistered } from "./find-registered.ts";
import { registeredWorkbook } from "./registered-workbook.rules.ts";
import { registeredWords } from "./registered.messages.ts";

const dependencies = [providers.makeWorkbook, providers.registry];

/** Everybody who has registered, as a spreadsheet: of one alliance, or of all that the viewer may see. */
export const downloadRegistered =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame: { language }, viewer, query }: SignedInVisit): Promise<Reply> => {
    const { registry, makeWorkbook } = world;
    const { year, alliance, alliances } = await findRegistered(world)(viewer, query);
    if (!year) throw new NotFound("campaign");
    const wanted =
      (alliance && [alliance]) ?? (alliances === "all" ? await withUnits(world, year) : alliances);
    const all = await fewAtOnce(wanted, async ({ id, name }) => {
      const pledges: Pledge[] = [];
      let cursor: string | undefined;
      do {
        const part = await registry.pledgesIn(year, id, cursor);
        pledges.push(...part.items);
        cursor = part.next;
      } while (cursor !== undefined);
      return { alliance: name, pledges };
    });
    return spreadsheet(
      await makeWorkbook(registeredWorkbook(year, all, language)),
      registeredWords[language].fileName(year.year),
    );
  };

const withUnits = async ({ registry }: Pick<World, "registry">, year: CampaignYear) => {
  const sums = await registry.pledgeSums(year);
  return registry.organisations(sums.map(({ allianceId }) => allianceId));
};

export const handler = page({
  name: "download-registered",
  for: "signed-in",
  run: inject(dependencies, downloadRegistered),
});
