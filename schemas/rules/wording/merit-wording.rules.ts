import { upperFirst } from "../../values/letter-case.ts";
import { type NamedUnit, replaceFormerNames } from "../registry/nominee-name.rules.ts";

/** Words a merit line for every paper: without its bullet or number, enclosing quotation marks and closing `./.`. */
export function wordMerit(typed: string, unit?: NamedUnit): string {
  const merit = replaceFormerNames(typed.normalize("NFC"), unit);
  return upperFirst(stripMarks(merit)) || merit;
}

/** The signs in `-5%`, `1.200 tấn` and `2/3 số hộ` belong to their figures. */
const bullet =
  /^(?:[+*\p{Pd}]+(?![\d+*\p{Pd}])|[•●○◦▪■□·✓✔➢➤]|(?:\(?\d{1,2}\)|\d{1,2}[./](?!\d)|[a-zđ]\)|[a-zđ][./] ))/iu;
const closingMarks = /(?<![\s.,;/])[\s.,;/]+$/u;

function stripMarks(text: string): string {
  const stripped = unquote(text.replace(bullet, "").replace(closingMarks, "").trim());
  return stripped === text ? text : stripMarks(stripped);
}

/** The marks around `“Giỏi” và “Đảm”` are two pairs, and stay. */
function unquote(text: string): string {
  const inner = /^["“”«'‘](.*)["“”»'’]$/u.exec(text)?.[1];
  if (inner === undefined) return text;
  const outsidePairs = inner.replaceAll(/(?<!\S)["“«'‘](?=\S)[^"“”«»]*?["”»'’](?!\p{L})/gu, "");
  return /["“”«»]|['’](?!\p{L})/u.test(outsidePairs) ? text : inner;
}
