import { globSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";

/** Wording that officials do not use, and what to write instead. */
const rejectedPhrases: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/thay (cho )?chữ ký/iu, "ghi nhận qua liên kết"],
  [/ký (qua|bằng cách bấm) liên kết|chủ tịch đã ký/iu, "đã đồng ý; ghi nhận qua liên kết"],
  [/ghế bỏ phiếu/iu, "quyền bỏ phiếu"],
  [/trưởng cụm/iu, "cụm trưởng"],
  [/(làm|gì|được|ai) một mình/iu, "tự quyết định; cần người thứ hai đồng ý"],
  [/dấu vân tay của|mã băm/iu, "mã kiểm tra"],
  [/(khen thưởng( nào)?|có) trong sổ/iu, "Liên minh đã ghi nhận"],
  [/này có thật/iu, "do Liên minh HTX Việt Nam ban hành"],
  [/giao (cho )?nơi khác/iu, "chuyển nơi khác thẩm định"],
  [/chạy tiếp/iu, "tiếp tục xử lý"],
  [/lần bấm vừa rồi/iu, "thao tác vừa rồi"],
  [/máy chỉ lưu ý/iu, "cảnh báo tự động"],
  [/không có gì phản đối|điều không tán thành/iu, "thống nhất; không thống nhất"],
  [/trước hết ngày|nơi có ý kiến chậm nhất/iu, "trả lời chậm nhất"],
  // The due date itself still counts, which "trước" denies.
  [/trước \$\{(until|due)\}/iu, "hạn; chậm nhất"],
  [/đề nghị được (cờ|danh hiệu)/iu, "được đề nghị xét tặng"],
  [/kết thúc xử lý/iu, "không được xét trong đợt này"],
  [/bước đã trả/iu, "được xem xét tiếp"],
  [/viết thành câu/iu, "phần lời văn của báo cáo"],
  [/nhờ làm cách nào/iu, "đã làm thế nào"],
  [/của bạn/iu, "của ông/bà"],
];

const findRejectedPhrases = (source: string): string[] =>
  rejectedPhrases.flatMap(([pattern, instead]) => {
    const match = pattern.exec(source);
    return match ? [`"${match[0]}": write "${instead}"`] : [];
  });

describe("Vietnamese wording", () => {
  it("reports a rejected phrase with its replacement", () => {
    expect(findRejectedPhrases("Ghế bỏ phiếu chuyển sau khi phiên xong.")).toEqual([
      '"Ghế bỏ phiếu": write "quyền bỏ phiếu"',
    ]);
  });

  it("finds no rejected phrase in the catalogues", () => {
    const files = globSync(["functions/**/*.{messages,mails,rules}.ts", "schemas/catalogue/**/*.ts"]);
    const findings = files.flatMap((file) =>
      findRejectedPhrases(readFileSync(file, "utf8")).map((finding) => `${file} ${finding}`),
    );
    expect(files).not.toEqual([]);
    expect(findings).toEqual([]);
  });
});
