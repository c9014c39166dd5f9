import type { Instant } from "../../primitives.ts";
import type { FormerFacts } from "../../registry/registry.ts";

/** An organisation, person or cluster: the records whose names documents print. */
export type NamedRecord = {
  readonly name: string;
  readonly place?: string | undefined;
  readonly formerly?: FormerFacts | undefined;
};

/**
 * Returns a record with the name and address that it had at a time, or as it is if there is no
 * time. A document that is drawn on demand reads the registry through this, so that later edits
 * leave it unchanged.
 *
 * A decision passes the time of its signature, minutes that of the last count, a return notice that
 * of the return, and a dossier's letter and report that of the submission.
 *
 * Edits before data format 5 left no history. The first `SealRecords` after that upgrade copies the
 * addresses that differ from the signed files into the decisions (`signedPlaces`). Until then,
 * pages show the present address.
 */
export function asOf<Named extends NamedRecord>(record: Named, at: Instant | undefined): Named {
  const former = record.formerly?.find(({ replacedAt }) => at !== undefined && replacedAt > at);
  return former ? { ...record, name: former.name, place: former.place } : record;
}

/** Returns the record to store over `stored`, with the facts that the write replaces. */
export function withFormerFacts<Named extends NamedRecord>(
  next: Named,
  stored: NamedRecord | undefined,
  replacedAt: Instant,
): Named {
  if (!stored) return next;
  const { name, place, formerly = [] } = stored;
  const isReplaced = name !== next.name || place !== next.place;
  const all = isReplaced ? [...formerly, { replacedAt, name, ...(place !== undefined && { place }) }] : formerly;
  return all.length > 0 ? { ...next, formerly: all } : next;
}
