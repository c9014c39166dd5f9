import { vi } from "vitest";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { routeOf } from "#test/rehearsal/coverage.ts";
import type { SeasonHost, TableItem } from "../support/season-host.ts";

/** What the doubled requests have shown so far. */
export type DoubleClickLog = {
  /** The routes that accepted a form. */
  readonly accepted: Set<string>;
  readonly faults: Set<string>;
};

/** WebAuthn allows one use of a challenge, so the second request gets a new one. */
const passkeyRoute = "POST /sign-in/passkey";

/**
 * Sends every form of the product twice at once, until it is disposed. The caller gets the better
 * response. The other one must be as good, or say with 409 that the work is already done.
 */
export function doubleClickEveryForm(url: string, log: DoubleClickLog): Disposable {
  const send = globalThis.fetch;
  const spy = vi.spyOn(globalThis, "fetch").mockImplementation(async (input, init) => {
    // The host runs in this process, and its own requests accept no pages.
    const isOfBrowser = new Headers(init?.headers).get("accept") === "text/html";
    const isForm = isOfBrowser && init?.method === "POST" && typeof input === "string" && input.startsWith(url);
    const route = isForm ? routeOf("POST", new URL(input).pathname)?.routeKey : undefined;
    if (route === undefined) return send(input, init);
    const [one, two] = await Promise.all([send(input, init), send(input, init)]);
    const [better, worse] = one.status <= two.status ? [one, two] : [two, one];
    await worse.body?.cancel();
    if (better.status < 400) log.accepted.add(route);
    const isMisleading = better.status < 400 && worse.status >= 400 && worse.status !== 409 && route !== passkeyRoute;
    if (worse.status >= 500 || isMisleading)
      log.faults.add(`${route} responded with ${better.status} and ${worse.status}`);
    return better;
  });
  return spy;
}

const instantPattern = /\d{4}-\d\d-\d\dT[\d:.]+Z/gu;
/** Keys, and attributes that differ between two copies of one record. */
const identityAttribute = /^(?:\w*[PS]K|id|number|hash|previous|left|chainHead|stamp|ttl|version)$/u;
const maxGapMs = 1_000;

/** Sign-in sessions, codes and links are new for each request. */
const isCredential = ({ PK, SK }: TableItem) => /^(?:COOKIE|LINK|MAIL)/u.test(PK) || SK.startsWith("LINK");

/** Each upload of a sheet has its own preview, which changes nothing and expires unless it is committed. */
const isPreview = ({ SK, state }: TableItem) => SK === "SHEET" && state === "checked";

type Trace = { readonly label: string; readonly content: string; readonly atMs: number };

/** Lists the records and emails that were made twice, with the same content at the same moment. */
export async function findDuplicates(host: Pick<SeasonHost, "items" | "settled" | "url">): Promise<string[]> {
  await host.settled();
  const rows = (await host.items("work")).filter((item) => !isCredential(item) && !isPreview(item)).map(traceRow);
  const mails = (await fetchEmailsTo(host.url, "", { limit: 100_000 }))
    // Each request for a code sends one, and both codes work.
    .filter(({ text }) => !/\b\d{4}-\d{4}\b/u.test(text))
    .map(({ to, subject, text, at }): Trace => ({
      label: `email to ${to}: ${subject}`,
      content: to + subject + text.replaceAll(/[\w-]{43}/gu, ""),
      atMs: Date.parse(at),
    }));
  return [...Map.groupBy([...rows, ...mails], ({ content }) => content).values()].flatMap((same) =>
    same
      .toSorted((one, other) => one.atMs - other.atMs)
      .filter(({ atMs }, index, sorted) => atMs - (sorted[index - 1]?.atMs ?? -Infinity) < maxGapMs)
      .map(({ label }) => label),
  );
}

function traceRow(item: TableItem): Trace {
  // The database returns the fields of a map in any order.
  const facts = canonicalJson(
    Object.fromEntries(Object.entries(item).filter(([name]) => !identityAttribute.test(name))),
  );
  // Rows inside a record, such as its events, are copies only within that record.
  const scope = "id" in item && item.PK.endsWith(String(item["id"])) ? "" : item.PK;
  return {
    label: `${item.PK} ${item.SK} ${facts.slice(0, 200)}`,
    content: scope + facts.replaceAll(instantPattern, ""),
    // A row without a time is an index entry or a sum, and is never reported.
    atMs: Date.parse(facts.match(instantPattern)?.toSorted()[0] ?? ""),
  };
}
