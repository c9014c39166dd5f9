/** Vietnamese writes a word's syllables apart. These are the words of titles, longest first. */
const terms = [
  "ban chấp hành",
  "ban thường vụ",
  "cờ thi đua",
  "hợp tác xã",
  "kỷ niệm chương",
  "bằng khen",
  "bình xét",
  "cá nhân",
  "chiến sĩ",
  "chủ tịch",
  "chức vụ",
  "danh hiệu",
  "đề nghị",
  "địa phương",
  "đơn vị",
  "hội đồng",
  "hội nghị",
  "khen thưởng",
  "lao động",
  "liên minh",
  "nông nghiệp",
  "phát triển",
  "phong trào",
  "quyết định",
  "suy tôn",
  "sự nghiệp",
  "tập thể",
  "thành phố",
  "thành tích",
  "thi đua",
  "tiên tiến",
  "việt nam",
  "xuất sắc",
  String.raw`năm \d{4}`,
];

const termPattern = new RegExp(`^\\p{P}*(?:${terms.join("|")})(?!\\p{L})`, "iu");

/** Returns the number of syllables of the term that starts at an index, or 1 if none does. */
export function countTermSyllables(syllables: readonly string[], start: number): number {
  const [term = ""] = termPattern.exec(syllables.slice(start, start + 3).join(" ")) ?? [];
  return term.split(" ").length;
}
