import { normaliseForSearch } from "../values/normalise-text.ts";

/** Formats the short reference that people read out: the year and a running number, as `26-0412`. */
export function formatReference(year: string, number: number): string {
  return `${year.slice(-2)}-${String(number).padStart(4, "0")}`;
}

const typedReference = /^(?:\W|ma|ho|so|hs|ref(?:erence)?)*(?:(?:20)?(\d\d)[ ./_-]+(\d{1,9})|(\d\d)(\d{4,7}))\W*$/u;
const bareNumber = /^(?:\W|ma|ho|so|hs|ref(?:erence)?)*(\d{1,5})\W*$/u;
const quotedReference = /(?<![\d/-])(\d\d)-(\d{4,7})(?![\d/-])/u;

/**
 * Lists the references that a text may mean, as it is typed from a call (`26 412`, `2026/0412`, `260412`) or copied
 * with the text around it (`Mã hồ sơ: 26-0412.`). A bare `0412` or `13` is this year's or last year's. Ten digits in a row are
 * a tax code.
 */
export function parseReferences(text: string, thisYear: number): string[] {
  const bare = bareNumber.exec(normaliseForSearch(text))?.[1];
  if (bare !== undefined) return [thisYear, thisYear - 1].map((year) => formatReference(String(year), Number(bare)));
  const reference = parseFullReference(text);
  return reference === undefined ? [] : [reference];
}

/** Reads a reference that includes its year. */
export function parseFullReference(text: string): string | undefined {
  const folded = normaliseForSearch(text);
  const match = typedReference.exec(folded) ?? quotedReference.exec(folded);
  const [year, number] = match?.slice(1).filter(Boolean) ?? [];
  return year === undefined ? undefined : formatReference(year, Number(number));
}
