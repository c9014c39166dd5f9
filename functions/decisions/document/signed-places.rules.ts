import type { Decision, IssuedDocument } from "#schemas/decision.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
import type { SeasonKind } from "#schemas/registry/registry.ts";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { decisionWording } from "./wording.rules.ts";

/**
 * Reads each awardee's place from a signed document. A file of data format 1 has only its printed text. Where that does
 * not show the place, the province in the decision's own record stands in.
 */
export function readSignedPlaces(
  { record, appendix, articles: [article], date }: IssuedDocument,
  decision: Decision,
  season: SeasonKind,
): string[] {
  const listed = record?.awardees ?? appendix?.rows ?? article?.awardees;
  return formatAwardeeLines(decision, []).map((line, index) => {
    const signed = listed?.[index];
    if (signed) return signed.place ?? "";
    const citation = date === null ? "" : decisionWording(decision, season, date).merits;
    return findPlaceInSentence(article?.paragraphs[0] ?? "", line, citation) ?? line.place ?? "";
  });
}

/** A single awardee is named as "… cho name, kind, place, citation.", or without the citation. */
function findPlaceInSentence(
  sentence: string,
  { name, kind, merit }: PrintedAwardee,
  citation: string,
): string | undefined {
  const lead = ` cho ${kind === undefined ? name : `${name}, ${kind}`}`;
  const ending = merit === undefined ? `, ${citation}.` : ".";
  const start = sentence.indexOf(lead);
  if (start === -1 || !sentence.endsWith(ending)) return undefined;
  return sentence.slice(start + lead.length, -ending.length).replace(/^, /u, "");
}
