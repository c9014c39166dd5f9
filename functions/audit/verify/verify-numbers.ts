import { type ArchiveDeps, listArchivedNumbers } from "#functions/decisions/archive/archived-decisions.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision, DecisionReference } from "#schemas/decision.ts";
import { compareDecisionNumbers } from "#schemas/rules/decisions/decision-number.rules.ts";
import { checkNumberSeries, isInYear } from "../checks/check-decision.rules.ts";
import { tryRead } from "./read-records.ts";

/** Verifies the decision numbers of the decision's year, up to its own. */
export async function verifyNumberSeries(
  deps: ArchiveDeps & Pick<Deps, "decisions" | "numbers" | "registry">,
  { number, date, signedCopy }: Decision,
): Promise<readonly VerificationCheck[]> {
  if (number === undefined || date === undefined) return [];
  const year = Number(date.slice(0, 4));
  const result = await tryRead(`a decision of ${year}`, async () => {
    const { decisions, registry } = deps;
    const [files, claimed, all] = await Promise.all([
      listArchivedNumbers(deps, year),
      deps.numbers.list(year),
      loadAllDecisionHeads({ decisions, registry }),
    ]);
    const archived = files.map((entry) => entry.number);
    const isShared =
      signedCopy !== undefined || all.some((head) => head.signedMode === "external" && isInYear(head, year));
    const candidates = isShared
      ? [...new Set([...claimed, ...archived, number])].filter((used) => compareDecisionNumbers(used, number) <= 0)
      : Array.from({ length: Number(number) }, (_, index) => index + 1);
    const candidateIds = await decisions.listIdsByNumber(year, candidates);
    // A number that the desk entered awaits its paper, or went back to the office's register.
    const isOffices = await mapInBatches(
      [...candidates.entries()],
      async ([index, each]) =>
        candidateIds[index] === undefined && !archived.includes(each) && decisions.wasEntered({ number: each, year }),
    );
    const only = isShared || isOffices.includes(true) ? candidates.filter((_, index) => !isOffices[index]) : undefined;
    const ids = candidateIds.filter((_, index) => !isOffices[index]);
    const headsById = new Map(all.map((item) => [item.id, item]));
    const registered = await mapInBatches(ids, async (id) =>
      id === undefined ? undefined : (headsById.get(id) ?? decisions.find(id)),
    );
    return { year, only, given: registered, all, archived };
  });
  return result.outcome === "read"
    ? [checkNumberSeries(result.found)]
    : [{ checked: `Numbers of ${year}.`, differences: [result.why] }];
}

/** Loads the summaries of all decisions in all seasons, in any state. */
export async function loadAllDecisionHeads({
  decisions,
  registry,
}: Pick<Deps, "decisions" | "registry">): Promise<readonly DecisionReference[]> {
  const seasons = await registry.listSeasons();
  return (await mapInBatches(seasons, ({ id }) => decisions.listSummaries(id))).flat();
}
