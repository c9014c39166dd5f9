import { describe, expect, it } from "vitest";
import { findRewordingRefusal } from "#schemas/rules/decisions/rewording.rules.ts";

const unit = "HTX Nông nghiệp và Dịch vụ Trưởng Thành 2";
const judge = (submitted: string, reworded: string) => findRewordingRefusal(submitted, reworded, unit);

it.each([
  ["Giám đốc HTX (TP. Pleiku)", "Giám đốc"],
  ["Bí thư Chi bộ, Chủ tịch", "Chủ tịch"],
  ["CT HĐQT kiêm GĐ", "Chủ tịch Hội đồng quản trị kiêm Giám đốc"],
  ["PGĐ", "Phó Giám đốc"],
  ["PGĐ", "Phó GĐ"],
  ["p. gđ", "Phó Giám đốc"],
  ["UV BCH", "Ủy viên Ban Chấp hành"],
  ["Kế toán HTXNN&DV", "Kế toán HTX Nông nghiệp và Dịch vụ"],
  ["Giám đốc", "Giám đốc Hợp tác xã Nông nghiệp Trưởng Thành 2"],
  ["Pho giam doc", "Phó Giám đốc"],
  ["Giasm đốc", "Giám đốc"],
  ["Phó Gíam đôcs", "Phó Giám đốc"],
  ["Chủ tịnh", "Chủ tịch"],
  ["Giámđốc", "Giám đốc"],
  ["Gi?m ??c", "Giám đốc"],
  ["Tổ phó HTX", "Tổ phó"],
  ["Thủ quỹ, Kế toán", "Kế toán"],
  ["Giám đốc, thành phố Thái Nguyên", "Giám đốc"],
])("lets “%s” become “%s”", (submitted, reworded) => {
  expect(judge(submitted, reworded)).toBeUndefined();
});

it.each([
  ["Kế toán", "Kế toán trưởng", "newWord"],
  ["Kế toán thường", "Kế toán trưởng", "newWord"],
  ["GĐ", "TGĐ", "newWord"],
  ["GĐ", "Tổng Giám đốc", "newWord"],
  ["Đội trưởng Đội 3", "Đội trưởng Đội 2", "newWord"],
  ["Cán bộ Pleiku", "Cán bộ phụ lái em in kho uỷ", "newWord"],
  ["Giám đốc", "HTX Nông nghiệp", "newWord"],
  ["Giám đốc", "...", "newWord"],
  ["Phó Giám đốc, Chủ tịch", "Giám đốc, Phó Chủ tịch", "newWord"],
  ["Phó Chủ tịch kiêm Giám đốc", "Phó Giám đốc", "rank"],
  ["Nguyên Chủ tịch kiêm Giám đốc", "Giám đốc", "rank"],
  ["Bí thư kiêm Q. Giám đốc", "Bí thư kiêm Giám đốc", "rank"],
  ["Phó Tổng Giám đốc", "Phó Giám đốc", "rank"],
  ["Pho Giam doc", "Giám đốc", "rank"],
  ["PGĐ, Kế toán", "Kế toán", "rank"],
])("does not let “%s” become “%s”", (submitted, reworded, refusal) => {
  expect(judge(submitted, reworded)).toBe(refusal);
});

describe("over all small posts", () => {
  const offices = ["Giám đốc", "Giám sát", "Chủ tịch", "Chủ nhiệm", "Kế toán", "Thủ quỹ", "Thủ kho", "Đội 1", "Đội 2"];
  const ranks = ["", "Phó ", "Nguyên ", "Quyền ", "Nguyên Phó ", "Trợ lý ", "Thư ký "];
  const posts = ranks.flatMap((rank) => offices.map((office) => rank + office));

  it("a post can become itself and no other", () => {
    const allowed = posts.flatMap((from) => posts.filter((to) => !judge(from, to)).map((to) => [from, to]));
    expect(allowed).toEqual(posts.map((post) => [post, post]));
  });

  it("case, punctuation and Unicode form are free", () => {
    const spell = (post: string) => [post.toUpperCase(), post.toLowerCase(), `${post}.`, post.normalize("NFD")];
    expect(posts.filter((post) => spell(post).some((typed) => judge(typed, post)))).toEqual([]);
  });

  it("the unit can be added and removed", () => {
    expect(posts.filter((post) => judge(post, `${post} ${unit}`) ?? judge(`${post} ${unit}`, post))).toEqual([]);
  });
});
