import type { PinnedScan } from "../../../schemas/ballots/opinion.ts";
import { NotFound } from "../../platform/pure/errors.ts";

/** The files of a scanned opinion, in order. */
export const scanPages = (scan: PinnedScan): readonly PinnedScan[] => [
  scan,
  ...(scan.laterPages ?? []),
];

/** The URL of the page at `index` (from 0) of the scan that `href` shows. */
export const scanPageUrl = (href: string, index: number): string =>
  index === 0 ? href : `${href}?page=${index + 1}`;

/** The page that such a URL names. */
export const requestedPage = (scan: PinnedScan, query: URLSearchParams): PinnedScan => {
  const page = scanPages(scan)[Number(query.get("page") ?? 1) - 1];
  if (!page) throw new NotFound("scan");
  return page;
};
