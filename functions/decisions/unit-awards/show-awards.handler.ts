import * as providers from "#functions/adapters/providers.ts";
import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { Slug } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { archiveDependencies } from "../archive/archived-decisions.ts";
import { loadUnitAwards } from "./load-unit-awards.ts";
import { AwardRecordPage } from "./unit-awards.page.tsx";

const dependencies = [
  ...archiveDependencies,
  providers.clock,
  providers.decisions,
  providers.drawCode,
  providers.importedAwards,
  providers.issued,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/**
 * Shows the public list of a unit's awards under its current and former names. Awards of its teams and its people are
 * not included.
 */
export async function showAwards(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, params }: Pick<PageRequest<{ unit: string }>, "pageContext" | "params">,
): Promise<Reply> {
  const id = Slug.safeParse(params.unit);
  const lineage = id.success ? organisationLineage(id.data, await loadLineages(deps, [id.data])) : [];
  const [unit, ...predecessors] = lineage;
  if (!unit) throw new NotFound("The unit named in the URL was not found");
  const url = `${deps.publicUrl}${routes.unitAwards(unit.id)}`;
  return htmlReply(pageContext, AwardRecordPage, {
    unit,
    predecessors,
    successor: await findSuccessor(deps, unit),
    url,
    awards: await loadUnitAwards(deps, unit, lineage),
    day: toLocalDate(deps.clock.now()),
    code: deps.drawCode(url),
  });
}

/** A merged alliance does not name its successor, but is among that one's predecessors. */
async function findSuccessor(
  { registry }: Pick<Deps, "registry">,
  unit: Organisation,
): Promise<Organisation | undefined> {
  if (unit.mergedInto !== undefined) return registry.findOrganisation(unit.mergedInto);
  if (unit.kind !== "provincial-alliance" || unit.until === undefined) return undefined;
  return (await registry.listAlliances()).find(({ predecessors }) => predecessors.includes(unit.id));
}

export const handler = page({
  name: "show-awards",
  for: "everyone",
  run: inject(dependencies, showAwards),
});
