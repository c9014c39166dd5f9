import { nameProvince } from "#functions/submissions/draw/submission-document.rules.ts";
import { awardCodes, getAward } from "#schemas/catalogue/awards.ts";
import type { WordTable } from "#schemas/documents/word-document.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { compareNominees } from "#schemas/values/name-order.ts";
import type { OutsideGrant } from "../grants/outside-grant.rules.ts";
import { totalGranted } from "../results/results.rules.ts";
import { describeOtherOutcomes, type ProvinceRecords, summariseAwards } from "./province-report.rules.ts";

/** Builds the report's appendix, without the tables that would be empty. */
export function buildProvinceTables(records: ProvinceRecords): WordTable[] {
  const { blocs, organisations } = records;
  const names = new Map(organisations.map(({ id, name }) => [id, name]));
  const hasPledges = blocs.some(({ pledged }) => pledged > 0);
  const tables: WordTable[] = [
    withTotals({
      caption: "Các khối thi đua",
      columns: ["Khối thi đua", "Khối trưởng", "Số thành viên", ...(hasPledges ? ["Giao ước đã ghi nhận"] : [])],
      rows: blocs.map(({ bloc, pledged }) => [
        bloc.name,
        names.get(bloc.leader) ?? "",
        bloc.members.length,
        ...(hasPledges ? [pledged] : []),
      ]),
    }),
    withTotals(buildProposalTable(records)),
    {
      caption: "Tập thể, cá nhân được khen thưởng",
      columns: ["Tên tập thể, cá nhân", "Đơn vị", "Danh hiệu, hình thức", "Quyết định"],
      rows: listAwardees(records).map(({ name, unit, title, citation }) => [
        name,
        unit === name ? "" : unit,
        title,
        citation,
      ]),
    },
  ];
  return tables.filter(({ rows }) => rows.length > 0);
}

/** The grants of the province's own papers come first, as in the report's text. */
function listAwardees({ alliance, grants, registerAwards, organisations }: ProvinceRecords) {
  const names = new Map(organisations.map(({ id, name }) => [id, name]));
  return [
    ...grants.toSorted(compareGrants).map(({ name, organisationId, outsiderPost, award, number, date }) => ({
      name,
      unit: outsiderPost ?? names.get(organisationId) ?? "",
      title: nameProvince(getAward(award).name.vi, alliance),
      citation: `${number} ngày ${formatShortDate(date)}`,
    })),
    ...registerAwards.map((award) => ({ ...award, unit: names.get(award.organisationId) ?? "" })),
  ];
}

function buildProposalTable(records: ProvinceRecords): WordTable {
  const results = summariseAwards(records).filter(({ award }) => getAward(award).grantor !== "provincial-alliance");
  const notes = results.map((result) => Object.values(describeOtherOutcomes(result)).filter(Boolean).join("; "));
  const hasNotes = notes.some(Boolean);
  return {
    caption: "Kết quả trình cấp trên khen thưởng",
    columns: [
      "Danh hiệu, hình thức",
      "Đã trình",
      "Được tặng",
      "Không được tặng",
      records.period.part === "year" ? "Chờ trả lời" : "Chưa có trả lời trong kỳ",
      ...(hasNotes ? ["Ghi chú"] : []),
    ],
    rows: results.map(({ award, proposed, granted, refused, unanswered }, index) => [
      nameProvince(getAward(award).name.vi, records.alliance),
      totalGranted(proposed),
      totalGranted(granted),
      refused,
      unanswered,
      ...(hasNotes ? [notes[index] ?? ""] : []),
    ]),
  };
}

const withTotals = (table: WordTable): WordTable => ({
  ...table,
  total: table.columns.map((_title, column) => {
    const counts = table.rows.map((row) => row[column]).filter((cell) => typeof cell === "number");
    if (counts.length === 0) return column === 0 ? "Cộng" : "";
    return counts.reduce((sum, count) => sum + count, 0);
  }),
});

const compareGrants = (a: OutsideGrant, b: OutsideGrant): number =>
  awardCodes.indexOf(a.award) - awardCodes.indexOf(b.award) ||
  compareNominees({ ...a, kind: a.nomineeKind }, { ...b, kind: b.nomineeKind });
