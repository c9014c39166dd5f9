/** The usual ways to say that a row gets no award. No such list is complete. It needs the accents: "Huy" is a name. */
const refusal =
  /(?<!\p{L})(?:(?:không|chưa|ko) (?:đạt|được|đủ|khen|xét|duyệt|công nhận|có (?:qđ|quyết định))|(?:đã|bị|xin) (?:rút|loại|kỷ luật)|(?<=^|\()(?:rút|bỏ|loại|trượt)(?=\)|$)|(?<!tiêu |phân )h(?:ủy|uỷ)|(?:đang|mới|đã) (?:đề nghị|trình)|^(?:đề nghị|dự kiến)|(?<!trì )hoãn|chờ (?:ký|xét|duyệt|qđ|quyết định)|trả (?:lại )?hồ sơ|bị thu hồi|thu hồi(?= (?:giấy|bằng|cờ|danh hiệu|qđ|quyết định|khen|theo|năm)|\P{L}*$))(?!\p{L})/iu;

export const hintsAtRefusal = (text: string): boolean => refusal.test(text.normalize("NFC"));
