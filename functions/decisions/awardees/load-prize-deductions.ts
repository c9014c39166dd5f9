import { loadAwardHistories } from "#functions/nominations/eligibility/past-awards.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import { currentAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { grantsAwards, statesPrize } from "./awardees.rules.ts";
import {
  findPrizeDeduction,
  isTitleOfOneYear,
  listRivalDecisionIds,
  type PrizeDeductions,
} from "./prize-deductions.rules.ts";

/** Loads what earlier lists pay to these awardees of a decision for their other titles of its year. */
export async function loadPrizeDeductions(
  deps: Pick<Deps, "decisions" | "registry">,
  decision: Decision,
  awardees: readonly Awardee[] = decision.awardees,
): Promise<PrizeDeductions> {
  if (!isTitleOfOneYear(decision.award) || !statesPrize(decision)) return new Map();

  const names = new Map(currentAwardeeLines(decision, []).map(({ nominationId, line }) => [nominationId, line.name]));
  const histories = await loadAwardHistories(
    deps,
    awardees.map(({ nominationId, nominee }) => ({
      ...nominee,
      nominationId,
      name: names.get(nominationId) ?? nominee.name,
    })),
  );

  const rivalIdsOf = ({ nominationId }: Awardee) => listRivalDecisionIds(decision, histories.get(nominationId) ?? []);
  const found = await mapInBatches([...new Set(awardees.flatMap(rivalIdsOf))], (id) => deps.decisions.find(id));
  const rivals = found.flatMap((rival) => (rival && grantsAwards(rival) ? rival : []));

  return new Map(
    awardees.flatMap((awardee) => {
      const ownRivals = rivals.filter(({ id }) => rivalIdsOf(awardee).includes(id));
      const deduction = findPrizeDeduction(decision, awardee, ownRivals);
      return deduction ? [[awardee.nominationId, deduction] as const] : [];
    }),
  );
}
