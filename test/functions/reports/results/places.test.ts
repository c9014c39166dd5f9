import { expect, it } from "vitest";
import { buildResultTables } from "#functions/reports/results/result-tables.rules.ts";
import { buildResultsReport } from "#functions/reports/results/results.rules.ts";
import { originalOffice } from "#schemas/law/awards-office.ts";
import { type Cluster, Organisation, Season } from "#schemas/registry/registry.ts";
import { GrantSum } from "#schemas/report-sums.ts";

const alliance = Organisation.parse({
  id: "gia-lai",
  kind: "provincial-alliance",
  name: "Liên minh HTX tỉnh Gia Lai",
  province: "Gia Lai",
  from: "2000-01-01",
});

const aCluster = (year: number, member = alliance.id): Cluster => ({
  id: "cum",
  name: `Cụm năm ${year}`,
  year,
  members: [member],
  leader: member,
});

/** Counts 8 awards of a province and 2 of the head office, which were signed in 2027. */
function countByPlace(caption: string, seasonYear: number, clusters: Cluster[], province = alliance.province) {
  const days = { opens: "2027-01-04", closes: "2027-02-01" };
  const season = Season.parse({
    id: "dot",
    name: "Đợt",
    kind: "ad-hoc",
    year: seasonYear,
    awards: ["MERIT_CHAIR"],
    ...days,
  });
  const total = { half: "2027-H1", seasonId: season.id, award: "MERIT_CHAIR" };
  const results = buildResultsReport({
    period: { year: 2027, part: "H1" },
    today: "2027-06-18",
    office: originalOffice,
    alliances: [alliance],
    clusters,
    seasons: [season],
    granted: [GrantSum.parse({ ...total, province, collective: 8 }), GrantSum.parse({ ...total, individual: 2 })],
    dealtWith: [],
    decisions: [],
    stateAwards: [],
  });
  const table = buildResultTables(results, "vi").find((one) => one.caption.startsWith(caption));
  return table?.rows.map((row) => [row.at(0), row.at(-1)]);
}

it.each([
  ["the report's year", 2025, [aCluster(2025), aCluster(2026), aCluster(2027)], "Cụm năm 2027"],
  ["the season's year", 2025, [aCluster(2025), aCluster(2026), aCluster(2027, "hue")], "Cụm năm 2025"],
  ["the year before the report", 2027, [aCluster(2025), aCluster(2026)], "Cụm năm 2026"],
  ["no cluster", 2027, [aCluster(2025)], "Các tỉnh, thành phố ngoài các cụm"],
])("counts a province's awards under %s, apart from the head office's", (_, seasonYear, clusters, row) => {
  expect(countByPlace("Theo cụm", seasonYear, clusters)).toEqual([
    [row, 8],
    ["Khối cơ quan, đơn vị trực thuộc", 2],
  ]);
});

it("counts a province without an alliance under its own name", () => {
  expect(countByPlace("Theo tỉnh", 2027, [], "Sông Bé")).toEqual([
    ["Sông Bé", 8],
    ["Cơ quan, đơn vị trực thuộc", 2],
  ]);
});
