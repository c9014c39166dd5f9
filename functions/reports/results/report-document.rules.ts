import type { WordDocument, WordParagraph } from "../../../schemas/papers/word-document.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import { inPapers, nextPeriod } from "./period.rules.ts";
import type { Results } from "./results.rules.ts";
import { resultTables } from "./result-tables.rules.ts";
import { writtenOut } from "./written-out.rules.ts";

/**
 * The report to be edited, with the outline of the Alliance's own (report of 18/6/2021): the results of awards are
 * written out, whatever no record tells is left open and marked.
 */
export const reportDocument = (results: Results, today: LocalDate): WordDocument => {
  const { period } = results;
  const [now, next] = [inPapers(period), inPapers(nextPeriod(period))];
  const whole = period.part === "year";
  const tasks = whole ? "phương hướng, nhiệm vụ" : "nhiệm vụ công tác";
  return {
    issuer: ["LIÊN MINH", "HỢP TÁC XÃ VIỆT NAM"],
    code: "BC-LMHTXVN",
    place: "Hà Nội",
    year: Number(today.slice(0, 4)),
    kind: "BÁO CÁO",
    subject: [
      `${whole ? "Tổng kết" : "Sơ kết"} công tác thi đua, khen thưởng ${now},`,
      `${tasks} ${next}`,
    ],
    body: [
      title("Phần I", `KẾT QUẢ CÔNG TÁC THI ĐUA, KHEN THƯỞNG ${now.toUpperCase()}`),
      heading("I. Công tác chỉ đạo, triển khai"),
      gap("văn bản đã ban hành, phong trào đã phát động, giao ước đã ký"),
      heading("II. Kết quả công tác thi đua, khen thưởng"),
      heading("1. Kết quả tổ chức phong trào thi đua"),
      gap("kết quả từng phong trào"),
      heading("2. Kết quả công tác khen thưởng"),
      ...writtenOut(results).map((text): WordParagraph => ({ text, as: "text" })),
      gap("khen thưởng cấp Nhà nước: Huân chương, Cờ thi đua và Bằng khen của Thủ tướng Chính phủ"),
      heading("III. Đánh giá chung"),
      gap("kết quả đạt được; tồn tại, hạn chế; nguyên nhân"),
      title("Phần II", `${tasks.toUpperCase()} ${next.toUpperCase()}`),
      gap("nhiệm vụ trọng tâm; biện pháp tổ chức thực hiện"),
    ].flat(),
    recipients: [
      "Thường trực LMHTXVN (b/c)",
      "Các ban, đơn vị trực thuộc",
      "Liên minh HTX các tỉnh, thành phố",
      "Lưu: VT, TCCB",
    ],
    signature: ["CHỦ TỊCH"],
    appendix: resultTables(results, "vi").filter(({ rows }) => rows.length > 0),
  };
};

const title = (...lines: readonly string[]): WordParagraph[] =>
  lines.map((text) => ({ text, as: "title" }));
const heading = (text: string): WordParagraph => ({ text, as: "heading" });
const gap = (what: string): WordParagraph => ({ text: `[Viết tiếp: ${what}.]`, as: "gap" });
