import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";
import { sum } from "#schemas/values/sum.ts";
import { grantsAwards, statesPrize } from "./awardees.rules.ts";
import {
  findPrizeDeduction,
  isTitleOfOneYear,
  listRivalDecisionIds,
  listRivalTitles,
  type PrizeDeductions,
} from "./prize-deductions.rules.ts";
import { findPrizeRecovery, type OtherTitle, type PrizeRecovery } from "./prize-recovery.rules.ts";
import {
  listUnitsWithOtherNames,
  mapOpenNames,
  mapTitleHistories,
  type OpenName,
  selectRenamedAwards,
  selectYearTitles,
  type YearTitles,
} from "./title-histories.rules.ts";

type DeductionDeps = Pick<Deps, "decisions" | "registry">;

/** A unit's history takes one request. For more units, the year's holders of each title are cheaper to read. */
const maxUnitHistories = 5;

/** How many units and holders of titles a page may read for the deductions. */
const maxItemsPerPage = 250;

/** Loads the deductions for an issued decision's page. Undefined if they would exceed its budget. */
export async function loadDeductionsWithinBudget(
  deps: DeductionDeps,
  decision: Decision,
): Promise<PrizeDeductions | undefined> {
  if (!grantsAwards(decision) || !mayDeduct(decision)) return new Map();
  return (await fitsPage(deps, decision)) ? loadPrizeDeductions(deps, decision) : undefined;
}

async function fitsPage(deps: DeductionDeps, decision: Decision): Promise<boolean> {
  const { awardees, year } = decision;
  const unitCount = listUnitIds(awardees).length;
  if (unitCount <= maxUnitHistories) return true;
  if (unitCount >= maxItemsPerPage) return false;

  const room = maxItemsPerPage - unitCount;
  const counts = await mapInBatches(listRivalTitles(awardees), (title) =>
    deps.decisions.countRowsOfAward(year, title, room),
  );
  if (sum(counts.map((count) => count ?? Infinity)) > room) return false;

  const titles = await loadTitleRows(deps, decision, awardees);
  return listUnitsWithOtherNames(decision, awardees, titles).length <= maxUnitHistories;
}

function mayDeduct(decision: Decision): boolean {
  return isTitleOfOneYear(decision.award) && statesPrize(decision);
}

function listUnitIds(awardees: readonly Awardee[]): string[] {
  return [...new Set(awardees.map(({ nominee }) => nominee.organisationId))];
}

/** Loads what earlier lists pay to these awardees of a decision for their other titles of its year. */
export async function loadPrizeDeductions(
  deps: DeductionDeps,
  decision: Decision,
  awardees: readonly Awardee[] = decision.awardees,
): Promise<PrizeDeductions> {
  if (!mayDeduct(decision)) return new Map();

  const histories = mapTitleHistories(decision, await loadYearTitles(deps, decision, awardees));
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

/** Loads what a revocation takes back from each of its awardees. Empty for any other decision, or without prizes. */
export async function loadPrizeRecoveries(
  deps: DeductionDeps,
  revocation: Decision,
): Promise<PrizeRecovery[] | "too-many"> {
  const { amends, cancelled, awardees } = revocation;
  const original = amends?.act === "revoke" && !cancelled ? await deps.decisions.find(amends.decisionId) : undefined;
  if (!original) return [];
  if (mayDeduct(original) && !(await fitsPage(deps, { ...original, awardees }))) return "too-many";

  const others = mayDeduct(original) ? await loadOtherTitles(deps, original, awardees) : undefined;
  return awardees.flatMap((awardee, index) => {
    const recovery = findPrizeRecovery({ original, revocation }, awardee, others?.get(awardee.nominationId) ?? []);
    return recovery ? { ...recovery, name: amends?.lines[index]?.name ?? awardee.nominee.name } : [];
  });
}

/** Loads these awardees' other titles of a decision's year, also the revoked ones, by nomination id. */
async function loadOtherTitles(
  deps: DeductionDeps,
  original: Decision,
  awardees: readonly Awardee[],
): Promise<ReadonlyMap<Id, OtherTitle[]>> {
  const histories = mapTitleHistories(original, await loadYearTitles(deps, original, awardees));
  const listDossiers = ({ nominationId }: Awardee) =>
    (histories.get(nominationId) ?? []).flatMap(({ dossier }) =>
      dossier && dossier.decisionId !== original.id ? dossier : [],
    );
  const ids = new Set(awardees.flatMap(listDossiers).map(({ decisionId }) => decisionId));
  const found = await mapInBatches([...ids], (id) => deps.decisions.find(id));

  return new Map(
    awardees.map((awardee) => [
      awardee.nominationId,
      listDossiers(awardee).flatMap(({ id: nominationId, decisionId }) => {
        const decision = found.find((one) => one?.id === decisionId);
        return decision && grantsAwards(decision) ? { decision, nominationId } : [];
      }),
    ]),
  );
}

/** Loads the names that the desk must explain before these awardees' prizes are certain, by nomination id. */
export async function loadOpenNames(
  deps: DeductionDeps,
  decision: Decision,
  awardees: readonly Awardee[],
): Promise<ReadonlyMap<Id, readonly OpenName[]>> {
  return mayDeduct(decision) ? mapOpenNames(decision, await loadYearTitles(deps, decision, awardees)) : new Map();
}

/** Loads the year's titles, and the other awards whose corrections may join their names. */
async function loadYearTitles(
  deps: DeductionDeps,
  decision: Decision,
  awardees: readonly Awardee[],
): Promise<YearTitles> {
  const titles = await loadTitleRows(deps, decision, awardees);
  const unitIds = listUnitsWithOtherNames(decision, awardees, titles);
  const awards = await mapInBatches(unitIds, (id) => deps.registry.listPastAwards(id));
  return { ...titles, rows: [...titles.rows, ...selectRenamedAwards(awards.flat(), titles.rows)] };
}

async function loadTitleRows(
  deps: DeductionDeps,
  decision: Decision,
  awardees: readonly Awardee[],
): Promise<YearTitles> {
  const units = await loadLineages(deps, listUnitIds(awardees));
  const rows =
    units.size <= maxUnitHistories
      ? await mapInBatches([...units.keys()], (id) => deps.registry.listPastAwards(id))
      : await mapInBatches(listRivalTitles(awardees), (title) => deps.decisions.listRowsOfAward(decision.year, title));
  return { units, rows: selectYearTitles(decision, rows.flat()) };
}
