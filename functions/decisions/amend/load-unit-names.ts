import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Awardee } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { lineageNames, organisationLineage } from "#schemas/rules/award-history.rules.ts";
import type { UnitNames } from "./other-unit.rules.ts";

/** Loads the names that tell each awardee's unit from those others of its province that `texts` name, by nomination. */
export async function loadUnitNames(
  deps: Pick<Deps, "registry">,
  awardees: readonly Awardee[],
  texts: readonly string[],
): Promise<ReadonlyMap<Id, UnitNames>> {
  const lineages = await loadLineages(deps, [...new Set(awardees.map(({ nominee }) => nominee.organisationId))]);
  const checked = awardees.flatMap((awardee) => {
    const unit = lineages.get(awardee.nominee.organisationId);
    return unit && !mayWorkElsewhere(awardee, unit) ? { awardee, unit } : [];
  });

  const provinces = [...new Set(checked.map(({ unit }) => unit.province))];
  const named = (await mapInBatches(provinces, (province) => deps.registry.listUnitsNamedIn(province, texts))).flat();
  const merged = await loadLineages(deps, [...new Set(named.flatMap(({ predecessors }) => predecessors))]);
  const known = new Map([...lineages, ...merged, ...named.map((one) => [one.id, one] as const)]);

  return new Map(
    checked.map(({ awardee, unit }) => {
      const neighbours = named.filter(({ province }) => province === unit.province);
      const successors = neighbours.filter(({ id }) =>
        organisationLineage(id, known).some((one) => one.id === unit.id),
      );
      const own = lineageNames([...organisationLineage(unit.id, known), ...successors]);
      return [awardee.nominationId, { own, others: neighbours.map(({ name }) => name) }];
    }),
  );
}

/** An alliance may nominate somebody from outside, whose line then names her own employer. */
function mayWorkElsewhere({ nominee }: Awardee, { kind }: Organisation): boolean {
  return nominee.kind === "individual" && kind === "provincial-alliance";
}
