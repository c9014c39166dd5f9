import { normaliseForSearch } from "../../values/normalise-text.ts";

/** Stored as the issuer where neither an old register nor the award's name gives one. */
export const unnamedIssuer = "cơ quan không ghi trong sổ";

const abbreviations = [
  [/\buy ban nhan dan\b/gu, "ubnd"],
  [/\blien minh\b|\blmhtx\b/gu, "lm"],
] as const;

/**
 * Whether two citations such as `03/QĐ-LM của Liên minh tỉnh` name different bodies, by code or in words. People
 * shorten both, so one that only says less than the other names the same body.
 */
export function nameOtherIssuers(one: string, other: string): boolean {
  const [first, second] = [readIssuer(one), readIssuer(other)];
  const codesAgree = first.code.startsWith(second.code) || second.code.startsWith(first.code);
  const wordsAgree = first.words.isSubsetOf(second.words) || second.words.isSubsetOf(first.words);
  return !codesAgree || !wordsAgree;
}

function readIssuer(citation: string) {
  const [number = "", ...named] = normaliseForSearch(citation.replace(unnamedIssuer, "")).split(/ cua\b/u);
  const name = abbreviations.reduce((text, [long, short]) => text.replaceAll(long, short), named.join(" "));
  return {
    code: /qd(.*)/u.exec(number)?.[1]?.replaceAll(/[^a-z]/gu, "") ?? "",
    words: new Set(name.replaceAll(/\bhtx\b|\bhop tac xa\b/gu, "").match(/[a-z]+/gu)),
  };
}
