import { expect, it } from "vitest";
import { mapTitleHistories } from "#functions/decisions/awardees/title-histories.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { anId } from "#test/support/a-session.ts";
import { countNormalisations } from "#test/support/count-normalisations.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

const unit = sampleRegistry.organisations.find(({ id }) => id === "htx-po-ko")!;

function countForHolders(length: number): number {
  const awardees = Array.from({ length }, (_, index) => ({
    nominationId: anId("n", index + 1),
    nominee: { kind: "individual", name: `Lê Văn ${index}`, organisationId: unit.id } as const,
  }));
  const rows = awardees.map(({ nominationId, nominee }): PastAward => ({
    organisationId: unit.id,
    award: "FIGHTER_BASE",
    year: 2022,
    nominee: nominee.name,
    dossier: { id: nominationId, kind: "individual", province: unit.province, decisionId: anId("d", 1) },
  }));
  const titles = { rows, units: new Map([[unit.id, unit]]) };
  return countNormalisations(() => mapTitleHistories({ awardees } as Decision, titles));
}

it("normalises names in proportion to the holders of one unit", () => {
  expect(countForHolders(100)).toBeLessThanOrEqual(10 * countForHolders(10));
});
