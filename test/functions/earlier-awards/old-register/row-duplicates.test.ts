import { expect, it } from "vitest";
import { createRowDuplicateFinder, findRecordedDuplicate } from "#functions/earlier-awards/load-entries.ts";
import { toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { anEarlierAward } from "#test/support/an-earlier-award.ts";
import { countNormalisations } from "#test/support/count-normalisations.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

const unit = sampleRegistry.organisations.find(({ id }) => id === "htx-po-ko")!;

const withHistory = (awards: readonly PastAward[]) =>
  stubDeps({
    registry: {
      findOrganisations: () => Promise.resolve([unit]),
      listPastAwards: () => Promise.resolve(awards),
    },
    earlierAwards: { listByOrganisation: () => Promise.resolve([]) },
  });

/** It is granted once in a life, so any award that is the person's own is a duplicate. */
const aMedal = (number: number, nominee: string, fields: Partial<EarlierAward> = {}) =>
  anEarlierAward(number, { award: "MEDAL_COOP", nominee, ...fields });

it("finds for a row what the check of a single entry finds, under any pair of records", async () => {
  const names = ["Lê An", "Lê Ba"];
  const variants = names.flatMap((name, index) =>
    [undefined, "Thủ quỹ"].flatMap((namesake) => {
      const plain = toPastAward(aMedal(index + 1, name, { namesake }));
      const renamed = (["own", "another"] as const).flatMap((whose) =>
        ["MEDAL_COOP", "COMMENDATION"].map((award) => ({
          ...plain,
          award,
          correctedTo: names[1 - index],
          formerNames: [{ name, whose }],
        })),
      );
      return [plain, ...renamed];
    }),
  );
  const waiting = [aMedal(3, "Lê Ca")];
  const rows = [...names, "Bà LÊ AN", "Lê Ca", "Lê Đa"].map((name) => aMedal(4, name));

  const outcomes = new Set<boolean>();
  for (const history of variants.flatMap((one) => variants.map((other) => [one, other]))) {
    const deps = withHistory(history);
    const findDuplicate = await createRowDuplicateFinder(deps, unit.id);
    for (const row of rows) {
      const expected = await findRecordedDuplicate(deps, row, waiting);
      expect(findDuplicate(row, waiting)).toEqual(expected);
      outcomes.add(expected === undefined);
    }
  }
  expect(outcomes.size).toBe(2);
});

it("normalises names in proportion to the rows of one unit", async () => {
  async function countFor(length: number) {
    const listMedals = (first: number) =>
      Array.from({ length }, (_, index) => aMedal(first + index, `Thành viên số ${first + index}`));
    const findDuplicate = await createRowDuplicateFinder(withHistory(listMedals(1).map(toPastAward)), unit.id);
    const rows = listMedals(1001);
    return countNormalisations(() => rows.map((row) => findDuplicate(row, rows)));
  }

  expect(await countFor(100)).toBeLessThanOrEqual((await countFor(10)) * 11);
});
