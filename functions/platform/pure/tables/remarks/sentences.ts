import type { TableRow } from "#schemas/documents/table.ts";
import { Line } from "#schemas/primitives.ts";
import { convertLegacyFont } from "#schemas/values/legacy-fonts.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { cellText, isFilled } from "../cells.ts";
import { isClosingFormula, isColumnNumber, opensWithPost } from "../data-rows.ts";

/** The part of a paper's closing that a row stands in. Both have names, and the recipients also a list. */
type Closing = "recipients" | "signatures" | undefined;

/**
 * Maps each row that is neither a record nor part of the header to what it says. A title, a bare total and a signature
 * say nothing.
 */
export function mapSentences(
  rows: readonly TableRow[],
  header: readonly TableRow[],
  records: ReadonlySet<number>,
): ReadonlyMap<number, string> {
  const labels = new Set(header.flatMap(({ cells }) => cells.map(cellText)));
  const headerEnd = header.at(-1)?.number ?? 0;

  const sentences = new Map<number, string>();
  let closing: Closing;
  for (const row of rows.filter((one) => !header.includes(one))) {
    if (records.has(row.number)) {
      closing = undefined;
      continue;
    }

    // A repeated header says nothing either.
    const texts = row.cells
      .filter((cell) => isFilled(cell) && !labels.has(cellText(cell)))
      .map((cell) => Line.parse(convertLegacyFont(cellText(cell))));
    const isAbove = row.number < headerEnd;
    if (!isAbove) closing = enterClosing(closing, texts);

    const said = isAbove ? texts.filter(opensAsNote) : selectSaid(texts, closing);
    if (said.length > 0) sentences.set(row.number, readNumbering(texts) + said.join(" "));
  }
  return sentences;
}

/** Above the header, only this tells a note from a title. */
const opensAsNote = (text: string): boolean =>
  /^(?:\(?(?:ghi ch[uú]|l[uư]u [yý]|ch[uú] [yý]|ch[uú] th[ií]ch) ?:|\(?\*).*\p{L}/iu.test(text.slice(0, maxChars));

/** Longer than any total or signature. */
const maxChars = 300;

const fold = (text: string): string => normaliseForSearch(text.slice(0, maxChars));

function enterClosing(closing: Closing, texts: readonly string[]): Closing {
  if (texts.some((text) => fold(text).startsWith("noi nhan"))) return "recipients";
  return closing ?? (texts.some(isSignatureCell) ? "signatures" : undefined);
}

/** The words of signers' posts and offices, without accents. */
const postWords =
  /\b(?:tm|kt|tl|q|t\/m|pho|tong hop|tong|chanh|truong|chu (?:tich|nhiem|tri)|giam doc|ke toan|thu (?:ky|quy)|kiem soat|phu trach|lanh dao|dai dien|can bo|chuyen vien|nguoi|lap|bieu|bang|duyet|kiem tra|ban|van|phong|khoi|cum|hoi dong|hdqt|quan tri|thuong (?:truc|vu)|chap hanh|thi dua|khen thuong|tdkt|to chuc|hanh chinh|lien minh|hop tac xa|htx|don vi|tinh)\b/gu;

const allianceInCapitals = /^LIÊN MINH (?:HTX|HỢP TÁC XÃ) (?:TỈNH|THÀNH PHỐ|TP\.?|VIỆT)(?: \p{Lu}+){1,3}$/u;
const namedAuthor = /^Người (?:lập|tổng hợp|duyệt|ký)[\p{Ll} ]{0,12}:(?: \p{Lu}\S*){2,5}$/u;

/** A post may also begin a sentence, which has other words and is not in capitals. */
function isSignatureCell(text: string): boolean {
  const words = fold(text);
  const isPost = /[a-z]{2}/u.test(words) && /^[ ./:–-]*$/u.test(words.replaceAll(postWords, ""));
  const isPostInCapitals = (opensWithPost(text) && !/\p{Ll}/u.test(text)) || allianceInCapitals.test(text);
  return isPost || isPostInCapitals || namedAuthor.test(text) || isClosingFormula(text);
}

/** Every word of a name, a degree or a post in capitals begins with one. */
const signersName = /^(?:(?:Ông|Bà|Đ\/c):? )?\p{Lu}[\p{L}.'’]*(?: \p{Lu}[\p{L}.'’]*){1,5}$/u;

function selectSaid(texts: readonly string[], closing: Closing): string[] {
  const isClosingText = (text: string) =>
    isSignatureCell(text) ||
    (closing !== undefined && signersName.test(text)) ||
    (closing === "recipients" && /^(?:[-–+]|Như trên|Lưu:? V)/u.test(text));
  return texts.filter((text) => !isClosingText(text) && !isColumnNumber(text) && saysMoreThanCount(text));
}

/** The words of a total, without accents. */
const countWords =
  /\b(?:tong|cong|so|total|an dinh|danh sach|nay|tren|co|gom|trong do|va|nguoi|ca nhan|tap the|can bo|don vi|htx|hop tac xa|dong(?: chi)?|giay khen|bang khen|(?:khen|tien) thuong|tien|truong hop|nam|nu|trang|s?dt|[ivx]+)\b|(?:viet |ghi )?bang chu.*|^ghi chu/gu;

function saysMoreThanCount(text: string): boolean {
  // A total may spell its number out, as in "03 (ba) cá nhân".
  const words = fold(text).replaceAll(
    /(?<=\d ?)\((?:(?:mot|hai|ba|bon|tu|nam|lam|sau|bay|tam|chin|muoi|tram|linh|le) ?)+\)/gu,
    "",
  );
  return /[a-z]{2}/u.test(words.replaceAll(countWords, ""));
}

/** A section's number may have a cell of its own. */
function readNumbering([first = ""]: readonly string[]): string {
  const number = /^([IVX]+|[A-E])[.)]?$/u.exec(first)?.[1];
  return number === undefined ? "" : `${number}. `;
}
