import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { grantsAwards } from "./awardees.rules.ts";
import type { TitleDeps } from "./load-year-titles.ts";
import type { Holding, RivalTitle } from "./prize-accounts.rules.ts";
import { isTitleOfOneYear } from "./prize-deductions.rules.ts";
import { comparePapers } from "./prize-ledger.rules.ts";
import { mapTitleHistories, selectWithCorrectedName, wereOneUnit, type YearTitles } from "./title-histories.rules.ts";
import { compareHolders } from "./title-holders.rules.ts";

type DecidedRow = NonNullable<PastAward["dossier"]>;
type OwnTitle = { readonly grant: Decision; readonly awardee: Awardee };

/** Loads the other titles of the year in each awardee's name, in the order of `awardees`. */
export async function loadHoldings(
  deps: TitleDeps,
  decision: Decision,
  awardees: readonly Awardee[],
  titles: YearTitles,
): Promise<Holding[]> {
  const asked = { ...decision, awardees: [...awardees] };
  const histories = mapTitleHistories(asked, titles);
  const corrected = new Set(selectWithCorrectedName(asked, titles));
  const listRows = ({ nominationId }: Awardee) => selectOtherTitles(decision, histories.get(nominationId) ?? []);
  const grantIds = awardees.flatMap(listRows).map(({ decisionId }) => decisionId);
  const grants = await findDecisions(deps, grantIds);

  return awardees.map((awardee) => {
    const ofName = listRows(awardee).flatMap((row) => findTitle(row, grants) ?? []);
    const oldestFirst = ofName.toSorted((a, b) => comparePapers(a.grant, b.grant));
    const own = { grant: decision, awardee };
    return buildHolding(own, selectOfSameUnit(own, oldestFirst, titles), corrected.has(awardee));
  });
}

/** A history also has the renamed awards of other kinds and years. */
function selectOtherTitles({ id, year }: Decision, history: readonly PastAward[]): DecidedRow[] {
  return history
    .filter((past) => past.year === year && isTitleOfOneYear(past.award))
    .flatMap(({ dossier }) => (dossier && dossier.decisionId !== id ? dossier : []));
}

function findTitle({ id, decisionId }: DecidedRow, grants: ReadonlyMap<Id, Decision>): RivalTitle | undefined {
  const grant = grants.get(decisionId);
  const awardee = grant?.awardees.find(({ nominationId }) => nominationId === id);
  return grant && awardee && grantsAwards(grant) ? { grant, awardee } : undefined;
}

function selectOfSameUnit(
  { grant, awardee }: OwnTitle,
  ofName: readonly RivalTitle[],
  { units }: YearTitles,
): RivalTitle[] {
  return ofName.filter((other) =>
    wereOneUnit([awardee.nominee.organisationId, other.awardee.nominee.organisationId], [grant, other.grant], units),
  );
}

function buildHolding(own: OwnTitle, ofUnit: readonly RivalTitle[], wasCorrected: boolean): Holding {
  const byHolders = Object.groupBy(ofUnit, (other) => compareHolders(own, other, wasCorrected));
  const { one: rivals = [], unknown = [] } = byHolders;

  const doubts = unknown.map((title) => ({
    title,
    rivals: unknown.filter((other) => other === title || compareHolders(title, other, wasCorrected) === "one"),
  }));
  // Several titles of one person are one doubt.
  return { awardee: own.awardee, rivals, doubts: doubts.filter(({ title, rivals: [first] }) => title === first) };
}

export async function findDecisions({ decisions }: TitleDeps, ids: readonly Id[]): Promise<Map<Id, Decision>> {
  const found = await mapInBatches([...new Set(ids)], (id) => decisions.find(id));
  return new Map(found.filter((one) => one !== undefined).map((one) => [one.id, one]));
}
