import { expect, it } from "vitest";
import {
  mapTitleHistories,
  selectWithCorrectedName,
  selectYearTitles,
} from "#functions/decisions/awardees/title-histories.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import { anId } from "#test/support/a-session.ts";
import { countNormalisations } from "#test/support/count-normalisations.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

const unit = sampleRegistry.organisations.find(({ id }) => id === "htx-po-ko")!;

function buildTitles(length: number) {
  const awardees = Array.from({ length }, (_, index) => ({
    nominationId: anId("n", index + 1),
    organisationName: unit.name,
    province: unit.province,
    nominee: { kind: "individual", name: `Lê Văn ${index}`, organisationId: unit.id } as const,
  }));
  const decision = { id: anId("d", 1), award: "FIGHTER_BASE", year: 2022, awardees } as Decision;
  const rows = selectYearTitles(decision, []);
  return { decision, titles: { rows, units: new Map([[unit.id, unit]]) } };
}

function countForHolders(length: number): number {
  const { decision, titles } = buildTitles(length);
  return countNormalisations(() => mapTitleHistories(decision, titles));
}

it("normalises names in proportion to the holders of one unit", () => {
  expect(countForHolders(100)).toBeLessThanOrEqual(10 * countForHolders(10));
});

function countForCorrections(length: number): number {
  const { decision, titles } = buildTitles(length);
  const rows = titles.rows.map((row) => ({ ...row, formerNames: [{ name: `${row.nominee}a` }] }));
  return countNormalisations(() => selectWithCorrectedName(decision, { ...titles, rows }));
}

it("normalises names in proportion to the corrected names of one unit", () => {
  expect(countForCorrections(100)).toBeLessThanOrEqual(10 * countForCorrections(10));
});
