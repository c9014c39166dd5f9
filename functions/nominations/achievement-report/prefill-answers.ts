import type { Deps } from "#functions/ports/deps.ts";
import { isUnconfirmedAward, toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { selectEnteredHistory, selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";
import { formatPastAwards } from "../eligibility/new-nomination.rules.ts";
import { loadUnitAwards } from "../eligibility/past-awards.ts";
import { listOwnedPastLists } from "../list/own-nominations.ts";
import type { PartSpec } from "./part-form.rules.ts";
import { getReportAnswers, type RegistryAwardLines, findLastReport, prefillFromLastReport } from "./report.rules.ts";

/** Loads the saved answers, with blanks prefilled from the same nominee's latest report. */
export async function loadPrefilledAnswers(
  { nominations }: Pick<Deps, "nominations">,
  nomination: Nomination,
  { part, year }: PartSpec,
) {
  // The last part shows no answer that could be prefilled.
  const { items } = part === "awards" ? { items: [] } : await listOwnedPastLists(nominations, nomination.ownerId);
  return prefillFromLastReport(getReportAnswers(nomination, year), findLastReport(nomination, year, items));
}

export async function loadRegistryAwardLines(
  { earlierAwards, registry }: Pick<Deps, "earlierAwards" | "registry">,
  { nominee }: Nomination,
): Promise<RegistryAwardLines> {
  const [{ awards, names }, entries] = await Promise.all([
    loadUnitAwards({ registry }, nominee),
    earlierAwards.listByOrganisation(nominee.organisationId),
  ]);
  const open = entries.filter(isUnconfirmedAward);
  const toOwnLines = (list: typeof open) =>
    toLines(selectEnteredHistory(nominee, list.map(toPastAward), { awards, names }));
  return {
    confirmed: toLines(selectNomineeHistory(nominee, awards, names)),
    entered: toOwnLines(open.filter(({ source }) => !source)),
    recorded: toOwnLines(open.filter(({ source }) => source)),
  };
}

const toLines = (awards: readonly PastAward[]): string[] =>
  formatPastAwards(awards)
    .split("\n")
    .filter((line) => line !== "");
