import { commendByList } from "../../demo/steps/province.ts";
import { inventedName } from "../clusters.ts";
import { compareFigures, type ProvinceCase, published } from "./figures.ts";
import { isAward, readConfirmedAwards, readUnits } from "./read-pages.ts";
import {
  confirmAwards,
  importUnits,
  openProvinceSeason,
  sampleSigner,
  sampleUnits,
  signInAsReviewer,
} from "./reviewer-steps.ts";

const province = "Lâm Đồng";
const year = 2018;
const figures = published.lamDong;

/** Giấy khen by list. It is entered in 2021 under its own date, to spare two years of sweeps. */
export const lamDong: ProvinceCase = {
  title: `${province}, ${year}`,
  play: async ({ baseUrl, scene }) => {
    const units = sampleUnits(province, "cooperative", figures.collectives.value);
    const people = Array.from(
      { length: figures.individuals.value },
      (_, index) => `${inventedName(index)}; ${units[index % units.length]?.name}; Thành viên`,
    );
    await scene("2021-01-04T08:30", `${province} grants giấy khen by list`, async () => {
      const reviewer = await signInAsReviewer(baseUrl, province);
      await importUnits(reviewer, { province }, units);
      const season = await openProvinceSeason(reviewer, { year, awards: ["COMMENDATION"] });
      await commendByList(reviewer, season, {
        lines: [...units.map(({ name }) => name), ...people].join("\n"),
        number: "01",
        date: "2019-02-25",
        signer: sampleSigner,
      });
      await confirmAwards(baseUrl);
    });
    return async () => {
      const reviewer = await signInAsReviewer(baseUrl, province);
      const awards = await readConfirmedAwards(reviewer, await readUnits(reviewer));
      const commendations = awards.filter(isAward("COMMENDATION", year));
      return compareFigures(figures, {
        commendations: commendations.length,
        collectives: commendations.filter(({ isCollective }) => isCollective).length,
        individuals: commendations.filter(({ isCollective }) => !isCollective).length,
      });
    };
  },
};
