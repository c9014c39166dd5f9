import { NotFound } from "#functions/platform/pure/errors.ts";
import type { PinnedScan } from "#schemas/ballots/opinion.ts";

/** Returns the files of a scanned opinion, in page order. */
export const scanPages = (scan: PinnedScan): readonly PinnedScan[] => [scan, ...(scan.laterPages ?? [])];

/** Returns the URL of one page (zero-based `index`) of the scan at `href`. */
export const scanPageUrl = (href: string, index: number): string => (index === 0 ? href : `${href}?page=${index + 1}`);

/**
 * Returns the page of a scan that the `page` query parameter (one-based) selects. Throws `NotFound` if there is none.
 */
export function getRequestedScanPage(scan: PinnedScan, query: URLSearchParams): PinnedScan {
  const page = scanPages(scan)[Number(query.get("page") ?? 1) - 1];
  if (!page) throw new NotFound("The requested page of the scan does not exist");
  return page;
}
