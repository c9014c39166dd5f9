import { parse } from "node-html-parser";
import type { Figure } from "./support/figure.ts";

const subject = "first visit";
/** Target size of the compressed stylesheet. */
const targetKilobytes = 20;

/** Measures the bytes transferred on a first visit to the home page. */
export const measureFirstVisit = async (home: string): Promise<Figure[]> => {
  const page = await fetchAsset(`${home}/`);
  const document = parse(page.text);
  const named = (selector: string, attribute: string) =>
    document.querySelectorAll(selector).map((tag) => tag.getAttribute(attribute) ?? "");
  const sheets = await fetchAll(home, named("link[rel=stylesheet]", "href"));
  const fonts = sheets.flatMap(({ text }) => [...text.matchAll(/url\(["']?([^"')]+)/g)].map(([, path = ""]) => path));
  const others = [...named("link[rel~=icon]", "href"), ...named("script[src]", "src"), ...named("img[src]", "src")];
  const rest = await fetchAll(home, [...fonts, ...others]);
  const kilobytes = (files: readonly { readonly bytes: number }[]) =>
    files.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;
  const figure = { subject, unit: "KB" } as const;
  return [
    { ...figure, figure: "the page alone", value: kilobytes([page]) },
    { ...figure, figure: "the stylesheet", value: kilobytes(sheets), aim: targetKilobytes },
    {
      ...figure,
      figure: "everything, every font included",
      isHeadline: true,
      value: kilobytes([page, ...sheets, ...rest]),
    },
  ];
};

const fetchAll = (home: string, paths: readonly string[]) =>
  Promise.all(
    [...new Set(paths)].filter((path) => !path.startsWith("data:")).map((path) => fetchAsset(new URL(path, home).href)),
  );

const fetchAsset = async (url: string) => {
  const headers = { accept: "text/html, */*", "accept-encoding": "gzip" };
  const response = await fetch(url, { headers });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return {
    // Compressed size.
    bytes: Number(response.headers.get("content-length")),
    text: await response.text(),
  };
};
