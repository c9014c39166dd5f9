import { nationalAllianceId } from "../catalogue/national-alliance.ts";
import type { Instant } from "../primitives.ts";
import { parseDecisionNumber } from "../rules/decisions/decision-number.rules.ts";
import { getStandingNumber, type ProvinceSubmission } from "./province-submission.ts";

/** A provincial alliance's code, until it files a paper under another. */
export const usualIssuerCode = "LMHTX";
const nationalIssuerCode = "LMHTXVN";
const maxIssuerCodeChars = 16;

export type CodedPaper = Pick<ProvinceSubmission, "issuerCode"> & { readonly allianceId?: string };

/** Returns the letters that stand for a paper's issuer: the `LM` of `03/QĐ-LM`. */
export const getIssuerCode = ({ issuerCode, allianceId }: CodedPaper): string =>
  issuerCode ?? (allianceId === nationalAllianceId ? nationalIssuerCode : usualIssuerCode);

/** The `issuerCode` field to store, unless the paper bears that code without it. */
export const issuerCodeIfDifferent = (issuerCode: string | undefined, paper: CodedPaper): CodedPaper =>
  issuerCode === undefined || issuerCode === getIssuerCode(paper) ? {} : { issuerCode };

/** Only its code tells a province's PDF from a national one, so it starts with `LM` and is not the national code. */
export const isProvincialIssuerCode = (code: string): boolean =>
  code.length <= maxIssuerCodeChars &&
  /^LM[A-ZĐ]*(?:[.-][A-ZĐ]+)*$/u.test(code) &&
  !code.replaceAll(/[.-]/gu, "").startsWith(nationalIssuerCode);

/** Whether a whole code, such as `QĐ-LM`, is that of a province's decision. Its numbers are not the national series. */
export const isProvincialDecisionCode = (code = ""): boolean =>
  code.startsWith("QĐ-") && isProvincialIssuerCode(code.slice("QĐ-".length));

/** Finds an alliance's code in typed text, and returns it in capitals with the text around it. */
export function findIssuerCode(text: string): { readonly code: string; readonly rest: string } | undefined {
  const tidy = text
    .toUpperCase()
    .replaceAll("Ð", "Đ")
    .replaceAll(/ ?[-–—‑] ?/gu, "-")
    .replace(/L[ .-]?M[ .-]?H[ .-]?T[ .-]?X/u, usualIssuerCode);
  const [code] = /LM[A-ZĐ]*(?:[.-][A-ZĐ]+)*/u.exec(tidy) ?? [];
  return code === undefined ? undefined : { code, rest: tidy.replace(code, "") };
}

/** Whether typed text is the number of a province's decision, such as `03/QĐ-LM`. */
export function citesProvincialDecision(text: string): boolean {
  const { code = "" } = findIssuerCode(text) ?? {};
  return isProvincialIssuerCode(code) && parseDecisionNumber(text, [`QĐ-${code}`]).number !== undefined;
}

/**
 * Returns the code of the paper that an alliance filed last. With `at`, it is the code as it stood then, so that a
 * letter of that day does not change. A merged alliance's papers do not bind its successor.
 */
export function findLatestIssuerCode(papers: readonly ProvinceSubmission[], allianceId: string, at?: Instant): string {
  const isPast = (moment: Instant) => at === undefined || moment <= at;
  const latest = findLatestFiled(papers, allianceId, at);

  const isCorrected = latest?.renumbered && isPast(latest.renumbered.confirmed.at);
  const { issuerCode } = isCorrected ? getStandingNumber(latest) : (latest ?? {});
  return getIssuerCode({ issuerCode, allianceId });
}

/** Puts an alliance's own code in place of the usual one: `TB-LMHTX` becomes `TB-LM`. Any other code stays. */
export const withIssuerCode = (code: string, issuerCode = usualIssuerCode): string =>
  code.endsWith(`-${usualIssuerCode}`) ? `${code.slice(0, -usualIssuerCode.length)}${issuerCode}` : code;

/** Finds the paper that an alliance filed last, until a moment if one is given. */
export const findLatestFiled = (
  papers: readonly ProvinceSubmission[],
  allianceId: string,
  at?: Instant,
): ProvinceSubmission | undefined =>
  papers
    .flatMap((paper) => (paper.allianceId === allianceId && paper.issue ? { paper, filedAt: paper.issue.at } : []))
    .filter(({ filedAt }) => at === undefined || filedAt <= at)
    .toSorted((a, b) => b.filedAt.localeCompare(a.filedAt))[0]?.paper;
