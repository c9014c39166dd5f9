import {
  buildIssuerHeading,
  formatIssuerName,
  nameProvince,
} from "#functions/nominations/province-submission/draw/submission-document.rules.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { WordDocument } from "#schemas/documents/word-document.ts";
import { getIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";
import { formatLocality } from "#schemas/values/province-name.ts";
import { totalGranted } from "../results/results.rules.ts";
import { formatCount, formatRecipients, heading, paragraph, placeholder, title } from "../word-parts.rules.ts";
import {
  type AwardResult,
  describeOtherOutcomes,
  type ProvinceRecords,
  summariseAwards,
} from "./province-report.rules.ts";
import { buildProvinceTables } from "./province-tables.rules.ts";

/** Builds a province's editable annual report. Sections without data get marked placeholders. */
export function buildProvinceReport(records: ProvinceRecords): WordDocument {
  const { alliance, year, today } = records;
  return {
    ...buildIssuerHeading(alliance),
    code: `BC-${getIssuerCode(records)}`,
    year: Number(today.slice(0, 4)),
    kind: "BÁO CÁO",
    subject: [`Tổng kết công tác thi đua, khen thưởng năm ${year},`, `phương hướng, nhiệm vụ năm ${year + 1}`],
    body: [
      ...title("Phần I", `KẾT QUẢ CÔNG TÁC THI ĐUA, KHEN THƯỞNG NĂM ${year}`),
      heading("I. Công tác chỉ đạo, triển khai"),
      placeholder("văn bản đã ban hành, phong trào đã phát động"),
      heading("II. Hoạt động của các khối thi đua"),
      paragraph(describeBlocs(records)),
      heading("III. Kết quả khen thưởng"),
      ...describeAwards(records).map(paragraph),
      placeholder("khen thưởng do cơ quan khác xét tặng, nếu có"),
      heading("IV. Đánh giá chung"),
      placeholder("kết quả đạt được; tồn tại, hạn chế; nguyên nhân"),
      ...title("Phần II", `PHƯƠNG HƯỚNG, NHIỆM VỤ NĂM ${year + 1}`),
      placeholder("nhiệm vụ trọng tâm; biện pháp tổ chức thực hiện"),
    ],
    recipients: [
      `Hội đồng Thi đua - Khen thưởng ${formatLocality(alliance)} (b/c)`,
      ...(records.blocs.length > 0 ? ["Các khối thi đua"] : []),
      "Lưu: VT",
    ],
    signature: ["CHỦ TỊCH"],
    appendix: buildProvinceTables(records),
  };
}

function describeBlocs({ alliance, year, blocs }: ProvinceRecords): string {
  const opening = `Năm ${year}, ${formatIssuerName(alliance.name)}`;
  if (blocs.length === 0) return `${opening} không chia khối thi đua.`;
  const members = blocs.reduce((sum, { bloc }) => sum + bloc.members.length, 0);
  const pledges = blocs.reduce((sum, { pledged }) => sum + pledged, 0);
  const signed = pledges === 0 ? "chưa có đơn vị nào" : `${formatCount(pledges)} đơn vị đã`;
  return `${opening} tổ chức ${formatCount(blocs.length)} khối thi đua với ${formatCount(members)} đơn vị thành viên; ${signed} ký giao ước thi đua.`;
}

function describeAwards(records: ProvinceRecords): string[] {
  const { alliance, year, today } = records;
  const results = summariseAwards(records);
  const opening = `Tính đến ${formatOfficialDate(today)}`;
  if (results.length === 0) return [`${opening}, chưa có đề nghị hay quyết định khen thưởng nào của năm ${year}.`];
  return [
    `${opening}, kết quả khen thưởng năm ${year} như sau:`,
    ...results.map(
      (result) => `- ${nameProvince(getAward(result.award).name.vi, alliance)}: ${describeResult(result)}.`,
    ),
  ];
}

function describeResult(result: AwardResult): string {
  const { award, proposed, granted, refused, unanswered } = result;
  const { gained, lost, left } = describeOtherOutcomes(result);
  if (getAward(award).grantor === "provincial-alliance") return `đã tặng cho ${formatRecipients(granted)}`;
  return [
    totalGranted(proposed) > 0 && `đã trình ${formatRecipients(proposed)}`,
    totalGranted(granted) > 0 &&
      `${formatRecipients(granted)} được tặng${gained === false ? "" : ` (trong đó ${gained})`}`,
    lost,
    refused > 0 && `${formatCount(refused)} trường hợp không được tặng`,
    left,
    unanswered > 0 && `${formatCount(unanswered)} trường hợp đang chờ trả lời`,
  ]
    .filter(Boolean)
    .join("; ");
}
