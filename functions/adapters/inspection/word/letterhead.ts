const opening = /^(?:độc lập|số ?:|số [\d .…]*\/|v\/v|về việc|đề nghị (?:tặng|khen|xét)|kính gửi|nơi nhận)/iu;
const mottoOrDate = /tự do\W{1,5}hạnh phúc|^[^,]{0,40}, ngày.{1,12}tháng.{1,12}năm.{0,8}$/iu;
const nameInCapitals = /^(?=.*\p{Lu}{2} \p{Lu}{2})\P{Ll}*$/u;

/** Whether a line reads like the head or foot of an official paper: its issuer, motto, number, date, title or signer. */
export const isLetterheadText = (text: string): boolean =>
  [opening, mottoOrDate, nameInCapitals].some((pattern) => pattern.test(text.trim()));
