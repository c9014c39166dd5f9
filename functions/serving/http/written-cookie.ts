import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { APIGatewayProxyEventV2 } from "aws-lambda";
import * as z from "zod";
import { listOwnWrites, markViewOnly, noteOwnWrites } from "#functions/platform/own-writes.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { parseCookies } from "#functions/platform/request.ts";

/** An index normally lags by less than a second. The rest is for a slow phone's redirect. */
const lifetimeSeconds = 30;
/** One `BatchGetItem` reads them all. */
const maxRows = 100;
/** By default, nginx refuses a response whose headers exceed 4 KB. */
const maxCookieLength = 1_800;
const maxJsonBytes = 32_000;

/** The time of a write in epoch seconds, and the row's keys. Newest first. */
const Entries = z.array(z.tuple([z.int(), z.string(), z.string()])).max(maxRows);
type Entries = z.infer<typeof Entries>;

/**
 * Lets a visitor read their own writes although the indexes lag. A form's reply names the rows that it wrote in a
 * cookie, and the visitor's next requests read those by key. The cookie needs no signature: a row appears only in the
 * lists to which its stored index keys assign it.
 */
export async function withWrittenCookie(
  event: APIGatewayProxyEventV2,
  maySetCookie: boolean,
  respond: () => Promise<Reply>,
): Promise<Reply> {
  const { http, timeEpoch } = event.requestContext;
  const now = Math.floor(timeEpoch / 1000);
  const isPost = http.method === "POST";

  const earlier = decode(parseCookies(event)["written"]).filter(([at]) => Math.abs(now - at) <= lifetimeSeconds);
  noteOwnWrites(earlier.map(([, PK, SK]) => ({ PK, SK })));
  if (!isPost) markViewOnly();

  const reply = await respond();

  const written = listRowsToRemember(isPost).map(({ PK, SK }): Entries[number] => [now, PK, SK]);
  if (!maySetCookie || written.length === 0) return reply;

  const value = encode(mergeEntries(written, earlier));
  return { ...reply, cookies: [...(reply.cookies ?? []), { name: "written", value, maxAge: 2 * lifetimeSeconds }] };
}

/** Lists this request's writes that a page shows, with the most important first, as the cookie may not hold all. */
function listRowsToRemember(isPost: boolean) {
  // A form that writes many rows ends with the one that its page is about.
  const newestFirst = listOwnWrites().toReversed();
  const { record = [], detail = [] } = Object.groupBy(newestFirst, ({ shownAs = "hidden" }) => shownAs);

  // A GET counts only if it wrote a record, as a progress page does when it continues the import of a sheet.
  return isPost || record.length > 0 ? [...record, ...detail] : [];
}

function mergeEntries(written: Entries, earlier: Entries): Entries {
  const isWrittenAgain = ([, PK, SK]: Entries[number]) =>
    written.some(([, writtenPK, writtenSK]) => writtenPK === PK && writtenSK === SK);
  return [...written, ...earlier.filter((entry) => !isWrittenAgain(entry))];
}

/** Encodes as many of the first entries as fit. */
function encode(entries: Entries): string {
  for (let count = Math.min(entries.length, maxRows); ; count = Math.floor(count * 0.9)) {
    const value = deflateRawSync(JSON.stringify(entries.slice(0, count))).toString("base64url");
    if (value.length <= maxCookieLength) return value;
  }
}

function decode(value: string | undefined): Entries {
  if (value === undefined) return [];
  try {
    const json = inflateRawSync(Buffer.from(value, "base64url"), { maxOutputLength: maxJsonBytes });
    return Entries.parse(JSON.parse(json.toString()));
  } catch (error) {
    reportHandledError(error, "Decode the cookie of written rows");
    return [];
  }
}
