import { type HTMLElement, parse } from "node-html-parser";
import type { BrowserPage } from "./browser.ts";

/** The page's notices of what stops the user. Most pages have none, and are not parsed. */
export const findProblems = ({ html }: BrowserPage): HTMLElement[] =>
  html.includes("notice problem") ? parse(html).querySelectorAll(".notice.problem") : [];

/** An error that quotes the page's problems, or else all its text. */
export function refusalError(action: string, page: BrowserPage): Error {
  const problems = findProblems(page).map(({ structuredText }) => structuredText.replaceAll("\n", " – "));
  return new Error(`${action} failed: ${problems.length > 0 ? problems.join("; ") : page.text}`);
}

/** Returns the ids of the refused uploads of these files, or else of all. */
export const findRefusedUploads = (page: BrowserPage, files?: readonly { readonly fileName: string }[]): string[] =>
  findProblems(page)
    .filter(({ textContent }) => files?.some(({ fileName }) => textContent.includes(`“${fileName}”`)) ?? true)
    .flatMap((notice) => notice.querySelector("input[name=remove]")?.getAttribute("value") ?? []);
