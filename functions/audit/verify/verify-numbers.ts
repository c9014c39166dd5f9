import { type ArchiveDeps, listArchivedNumbers } from "#functions/decisions/archive/archived-decisions.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision, DecisionReference } from "#schemas/decision.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import { compareDecisionNumbers } from "#schemas/rules/decisions/decision-number.rules.ts";
import { checkNumberSeries, isInYear } from "../checks/check-decision.rules.ts";
import { tryRead } from "./read-records.ts";

type SeriesDeps = ArchiveDeps & Pick<Deps, "decisions" | "numbers" | "registry">;

/** Verifies the decision numbers of the decision's year, up to its own. */
export async function verifyNumberSeries(
  deps: SeriesDeps,
  { number, date, signedCopy }: Decision,
): Promise<readonly VerificationCheck[]> {
  if (number === undefined || date === undefined) return [];
  const year = Number(date.slice(0, 4));

  const result = await tryRead(`a decision of ${year}`, () =>
    loadNumberSeries(deps, { number, year }, signedCopy !== undefined),
  );
  return result.outcome === "read"
    ? [checkNumberSeries(result.found)]
    : [{ checked: `Numbers of ${year}.`, differences: [result.why] }];
}

async function loadNumberSeries(deps: SeriesDeps, { number, year }: NumberInYear, isSignedByOffice: boolean) {
  const { decisions } = deps;
  const [files, claimed, all] = await Promise.all([
    listArchivedNumbers(deps, year),
    deps.numbers.list(year),
    loadAllDecisionHeads(deps),
  ]);
  const archived = files.map((entry) => entry.number);

  // The office's register also numbers other papers, so a series that is shared with it has gaps.
  const isShared = isSignedByOffice || all.some((head) => head.signedMode === "external" && isInYear(head, year));
  const candidates = isShared
    ? [...new Set([...claimed, ...archived, number])].filter((used) => compareDecisionNumbers(used, number) <= 0)
    : Array.from({ length: Number(number) }, (_, index) => index + 1);
  const candidateIds = await decisions.listIdsByNumber(year, candidates);

  // A number that the desk entered is no gap: its paper is still awaited, or it went back to the office's register.
  const belongsToOffice = await mapInBatches(
    [...candidates.entries()],
    async ([index, each]) =>
      candidateIds[index] === undefined && !archived.includes(each) && decisions.wasEntered({ number: each, year }),
  );
  const ownNumbers = candidates.filter((_, index) => !belongsToOffice[index]);
  const ownIds = candidateIds.filter((_, index) => !belongsToOffice[index]);
  const only = isShared || belongsToOffice.includes(true) ? ownNumbers : undefined;

  const headsById = new Map(all.map((item) => [item.id, item]));
  const given = await mapInBatches(ownIds, async (id) =>
    id === undefined ? undefined : (headsById.get(id) ?? decisions.find(id)),
  );
  return { year, only, given, all, archived };
}

/** Loads the summaries of all decisions in all seasons, in any state. */
export async function loadAllDecisionHeads({
  decisions,
  registry,
}: Pick<Deps, "decisions" | "registry">): Promise<readonly DecisionReference[]> {
  const seasons = await registry.listSeasons();
  return (await mapInBatches(seasons, ({ id }) => decisions.listSummaries(id))).flat();
}
