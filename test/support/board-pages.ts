import { type HTMLElement, parse } from "node-html-parser";

/** Opens the board, then each of its holders at each stage, and returns the pages in that order. */
export async function openBoardPages(open: (path: string) => Promise<string>, start = "/desk"): Promise<HTMLElement[]> {
  const paths = new Set([start]);
  const pages: HTMLElement[] = [];
  for (const path of paths) {
    const page = parse(await open(path));
    pages.push(page);
    for (const link of page.querySelectorAll('main a[href^="/desk?"]')) {
      const href = link.getAttribute("href")!;
      if (href.includes("holder=")) paths.add(href);
    }
  }
  return pages;
}

/** Returns the names in the opened rows' tables. */
export const listBoardNominees = (pages: readonly HTMLElement[]): string[] => [
  ...new Set(pages.flatMap((page) => page.querySelectorAll("tbody th a").map(({ textContent }) => textContent))),
];

/** Returns the text of all that the board and its opened rows say, for a signed-in browser. */
export async function readWholeBoard(
  browser: { readonly open: (path: string) => Promise<{ readonly html: string }> },
  start?: string,
): Promise<{ readonly html: string; readonly text: string }> {
  const pages = await openBoardPages(async (path) => (await browser.open(path)).html, start);
  return { html: pages.join(""), text: pages.map((page) => page.structuredText).join("\n") };
}
