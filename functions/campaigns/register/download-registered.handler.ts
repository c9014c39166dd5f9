import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { xlsxReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import { buildRegistrationsWorkbook } from "./registered-workbook.rules.ts";
import { registeredMessages } from "./registered.messages.ts";
import { resolveRegistrationScope } from "./registration-scope.ts";

const dependencies = [providers.makeWorkbook, providers.registry];

/** Returns the campaign registrations as a spreadsheet, for one alliance or for all that the viewer may see. */
export async function downloadRegistered(
  deps: DepsFrom<typeof dependencies>,
  { pageContext: { language }, viewer, query }: SignedInRequest,
): Promise<Reply> {
  const { registry, makeWorkbook } = deps;
  const { year, alliance, alliances } = await resolveRegistrationScope(deps, viewer, query);
  if (!year) throw new NotFound("No campaign year has been opened for registration");
  const selectedAlliances =
    (alliance && [alliance]) ?? (alliances === "all" ? await loadAlliancesWithPledges(deps, year) : alliances);
  const pledgesByAlliance = await mapInBatches(selectedAlliances, async ({ id, name }) => {
    const pledges = await listAllPages((cursor) => registry.listPledgesByAlliance(year, id, cursor));
    return {
      alliance: name,
      pledges: pledges.toSorted((a, b) => compareUnitNames(a.name, b.name)),
    };
  });
  return xlsxReply(
    await makeWorkbook(
      buildRegistrationsWorkbook(
        year,
        pledgesByAlliance.toSorted((a, b) => compareUnitNames(a.alliance, b.alliance)),
        language,
      ),
    ),
    registeredMessages[language].fileName(year.year),
  );
}

async function loadAlliancesWithPledges({ registry }: Pick<Deps, "registry">, year: CampaignYear) {
  const sums = await registry.listPledgeSums(year);
  return registry.findOrganisations(sums.map(({ allianceId }) => allianceId));
}

export const handler = page({
  name: "download-registered",
  for: audiences.provinceManagers,
  run: inject(dependencies, downloadRegistered),
});
