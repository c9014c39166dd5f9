import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScannedNomination } from "#schemas/nominations/queue.ts";
import type { Page } from "../paging.ts";

export type QueueScan = {
  readonly cursor: string | undefined;
  /** How many rows are scanned. */
  readonly scanSize: number;
  /** How many of the wanted ones are returned. */
  readonly limit: number;
  readonly isWanted: (row: ScannedNomination) => boolean;
};

/** Without `isFull`, the scan has seen no further wanted row, and `next` may lead to none. */
export type ScannedPage = Page<Nomination> & { readonly isFull: boolean };
