import {
  awardeeHeadings,
  combineHeadings as combine,
  employerHeadings,
  positionHeadings,
  unitHeadings,
  workplaceHeadings,
} from "#functions/platform/pure/tables/known-headings.ts";
import type { TableSpec } from "#functions/platform/pure/tables/rows-by-header.ts";
import { getAward, grantedAwardCodes } from "#schemas/catalogue/awards.ts";
import type { Workbook } from "#schemas/documents/workbook.ts";
import { maxListedAwards } from "#schemas/earlier-awards/award-list.ts";
import { templateText } from "./old-register.messages.ts";

const columns = ["name", "unit", "position", "award", "year", "number", "date", "issuer"] as const;
export type RegisterColumn = (typeof columns)[number];

const { heads } = templateText;

const awarded = ["", "được khen", "được khen thưởng", "khen thưởng"];
const decision = combine(["quyết định", "QĐ", "của quyết định"], ["", "khen thưởng", "công nhận"]);
const numberAndDate = [
  "Số",
  "Số hiệu",
  "Số, ký hiệu",
  "Số, ngày",
  "Số, ngày ký",
  "Số, ngày, tháng",
  "Số, ngày, tháng, năm",
];
const day = ["Ngày ký", "Ngày ban hành", "Ngày, tháng", "Ngày, tháng, năm", "Ngày, tháng, năm ban hành"];

/** An office's register of awards, with the headings that offices use instead of the template's. */
export const registerTable: TableSpec<RegisterColumn> = {
  columns,
  needed: ["name", "award", "number"],
  key: "name",
  sharesMergedKey: true,
  allowsDitto: true,
  details: ["award", "number"],
  maxRows: maxListedAwards,
  helpSheets: [templateText.guide, templateText.awards],
  headings: {
    name: { ...awardeeHeadings, title: heads.name },
    unit: { title: heads.unit, aliases: [...workplaceHeadings, ...unitHeadings], fallbacks: employerHeadings },
    position: { title: heads.position, aliases: [...positionHeadings.aliases, ...positionHeadings.fallbacks] },
    award: {
      title: heads.award,
      aliases: combine(
        [
          "Hình thức",
          "Danh hiệu",
          "Loại hình",
          "Danh hiệu, hình thức",
          "Hình thức, danh hiệu",
          "Danh hiệu thi đua, hình thức",
        ],
        [...awarded, "khen", "KT", "thi đua"],
      ).filter((heading) => heading.trim() !== "Loại hình"),
      fallbacks: ["Khen thưởng", "Loại khen thưởng", "Loại khen"],
    },
    // As an alias, "Năm" would make the group heading "Năm 2023" a second row of the header.
    year: {
      title: heads.year,
      aliases: ["Năm xét", "Năm thi đua", "Năm thành tích", "Thành tích năm", "Năm KT"],
      fallbacks: ["Năm", ...combine(["Năm"], [...awarded.slice(1), "khen", "đạt", "đạt được", "công nhận"])],
    },
    number: {
      title: heads.number,
      aliases: [
        ...combine(numberAndDate, decision),
        ...combine(decision, ["", ...numberAndDate]),
        ...combine(["Số"], decision, ["ngày", ...day]),
        ...numberAndDate.slice(1),
      ],
      fallbacks: ["Số"],
    },
    date: {
      title: heads.date,
      aliases: [...day, ...combine(["Ngày", "Ngày ra", ...day], decision), ...combine(decision, ["ngày", ...day])],
      fallbacks: ["Ngày"],
    },
    issuer: {
      title: heads.issuer,
      aliases: combine(
        ["Cơ quan"],
        ["khen", "khen thưởng", "tặng", "quyết định", "ra quyết định", "ban hành quyết định"],
      ),
      fallbacks: combine(["Cấp"], ["", "khen", "khen thưởng", "tặng", "quyết định", "ban hành"]),
    },
  },
};

/** A sheet of collectives may head its names as another sheet heads its units. */
export const collectivesTable: TableSpec<RegisterColumn> = {
  ...registerTable,
  headings: {
    ...registerTable.headings,
    name: { title: heads.unit, aliases: [...unitHeadings, ...combine(["Đơn vị"], awarded.slice(1))] },
    unit: { title: heads.name },
  },
};

export function buildRegisterTemplate(): Workbook {
  const { list, guide, awards, notes, examples } = templateText;
  const titles = columns.map((column) => heads[column]);
  const awardNames = grantedAwardCodes.map((code) => [getAward(code).name.vi]);
  return {
    sheets: [
      { name: list, notes: [], columns: titles, rows: [] },
      { name: guide, notes: notes(maxListedAwards), columns: titles, rows: examples },
      { name: awards, notes: [], columns: [heads.award], rows: awardNames },
    ],
  };
}
