import { markOnRecord, noteOwnWrites, type WrittenRow } from "#functions/platform/own-writes.ts";
import type { MailKind } from "#schemas/messaging/mail.ts";
import { getWriteKey, type TableWrite } from "../table-writes.ts";
import { listIndexPlaces } from "./tracked-lists.ts";

/** Rows that no page lists from an index, so that no query needs to read them again. */
const unindexedPartitions =
  /^(CLAIM#|COOKIE#|LINKS#|LIST#|PEOPLE-WITH#|QUESTIONS#|RETURNED-PAPERS#|SEARCH|SEAT-LOG|SHEET#)/u;
const unindexedRows = /^(FILE#|SEATS$|SESSION#)/u;

/** Only jobs list chain heads and the change feed. */
const isForJobs = ({ PK, SK }: WrittenRow) => PK.startsWith("HEAD#") || SK.startsWith("EVENT#");
const isDetail = ({ PK, SK }: WrittenRow) => /^(MAIL|LINK)#/u.test(PK) || SK.startsWith("STAGE#");

const secretMailKinds: readonly unknown[] = [
  "ballot-receipt",
  "ballot-reminder",
  "mandate-ended",
  "seat-passed",
] satisfies MailKind[];

/**
 * A hand-over or a written opinion writes some of these only if the member has not voted, so the visitor's cookie must
 * not name them. A revocation does not say which kind of link it ends.
 */
function mayRevealVote(write: TableWrite): boolean {
  const isLink = getWriteKey(write).PK.startsWith("LINK#");
  if (!("put" in write)) return isLink;
  return isLink ? write.put["purpose"] === "ballot" : secretMailKinds.includes(write.put["kind"]);
}

/** A POST that comes too late still sends waiting emails, drops an upload, and counts against a rate limit. */
const housekeepingPartitions = /^(COOKIE#|FOLLOW-UP#|LINK#|LINKS#|MAIL#|SENT-MAILS$|UPLOAD#)/u;

/** Tells the current request what it has just written to the work table. */
export function noteCommitted(writes: readonly TableWrite[]): void {
  noteOwnWrites(listWrittenRows(writes));
  if (writes.some(changesRecord)) markOnRecord();
}

function changesRecord(write: TableWrite): boolean {
  return !("check" in write) && !housekeepingPartitions.test(getWriteKey(write).PK);
}

/** Lists the rows that the writes may have put into an index, changed there or taken out of it. */
const listWrittenRows = (writes: readonly TableWrite[]): WrittenRow[] =>
  writes.flatMap((write): WrittenRow[] => {
    const { PK, SK } = getWriteKey(write);
    if ("check" in write || "add" in write) return [];
    if (unindexedPartitions.test(PK) || unindexedRows.test(SK)) return [];
    const partitions = listIndexPlaces(write).map(({ partition }) => partition);
    if (write.when === "absent" && partitions.length === 0) return [];
    const row = { PK, SK, partitions };
    return [isForJobs(row) || mayRevealVote(write) ? row : { ...row, shownAs: isDetail(row) ? "detail" : "record" }];
  });
