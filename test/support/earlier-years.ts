import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { buildRegistryWrites } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { Season } from "#schemas/registry/registry.ts";
import { awardSumKey } from "#schemas/rules/fairness-sums.rules.ts";

/** The seasons of the first half of 2021, with the number of provinces that took part in each. */
const seasons = [
  { award: "MEDAL_COOP", provinces: 63 },
  { award: "MERIT_BCH", provinces: 40 },
  { award: "FLAG_VCA", provinces: 23 },
  { award: "MERIT_CHAIR", provinces: 14 },
] as const;

const counts = {
  nominated: 3,
  ended: 3,
  chosen: 2,
  firstTime: 0,
  cooperative: 0,
  chosenFirstTime: 0,
  chosenCooperative: 0,
};

/** Builds the table's items for `count` finished years up to `lastYear`: their seasons, and totals of the real size. */
export const buildEarlierYears = (lastYear: number, count: number) =>
  Array.from({ length: count }, (_, index) => lastYear - index).flatMap((year) =>
    seasons.flatMap(({ award, provinces }, position) => {
      const seasonId = `dot-${position}-nam-${year}`;
      const days = { opens: `${year}-01-01`, closes: `${year}-03-01` };
      const season = {
        id: seasonId,
        name: `Đợt ${position} năm ${year}`,
        kind: "annual",
        year,
        awards: [award],
        ...days,
      };
      const file = { ...RegistryFile.parse({}), seasons: [Season.parse(season)] };
      const totals = Array.from({ length: provinces }, (_, number) => {
        const [allianceId, province, half] = [`lm-${number}`, `Tỉnh ${number}`, `${year}-H1`];
        const granted = { year, award, province, awarded: 2 };
        return [
          { ...keys.nominationSum(seasonId, award, allianceId), seasonId, award, allianceId, ...counts },
          {
            ...keys.grantSum(`${half}#${seasonId}#${award}#${province}`),
            half,
            seasonId,
            award,
            province,
            collective: 2,
          },
          { ...keys.awardSum(awardSumKey(granted)), ...granted },
        ];
      });
      return [...buildRegistryWrites(file).flatMap((write) => ("put" in write ? [write.put] : [])), ...totals.flat()];
    }),
  );
