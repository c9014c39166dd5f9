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
  const earlier = decode(parseCookies(event)["written"]).filter(([at]) => Math.abs(now - at) <= lifetimeSeconds);
  noteOwnWrites(earlier.map(([, PK, SK]) => ({ PK, SK })));
  if (http.method !== "POST") markViewOnly();

  const reply = await respond();
  const { record = [], detail = [] } = Object.groupBy(
    // A form that writes many rows ends with the one that its page is about.
    listOwnWrites().toReversed(),
    ({ shownAs = "hidden" }) => shownAs,
  );
  const written = [...record, ...detail];
  // A progress page continues the work of its form, such as writing the rows of a sheet.
  const isChange = (http.method === "POST" ? written : record).length > 0;
  if (!maySetCookie || !isChange) return reply;
  const entries: Entries = [
    ...written.map(({ PK, SK }): Entries[number] => [now, PK, SK]),
    ...earlier.filter(([, PK, SK]) => !written.some((row) => row.PK === PK && row.SK === SK)),
  ];
  const cookie = { name: "written", value: encode(entries), maxAge: 2 * lifetimeSeconds } as const;
  return { ...reply, cookies: [...(reply.cookies ?? []), cookie] };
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
