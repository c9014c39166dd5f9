import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect } from "vitest";
import { formMessages } from "#functions/platform/forms/form.messages.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { type BrowserPage, createBrowser, type Form, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { BrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import { accepted } from "#test/rehearsal/cases.ts";
import { routeOf } from "#test/rehearsal/coverage.ts";
import type { SeasonHost } from "../support/season-host.ts";

type Fields = Readonly<Record<string, string | readonly string[]>>;

/** A form as somebody fills it in. */
export type Answer = {
  /** Who is signed in. An emailed link needs nobody. */
  readonly as?: string;
  readonly path: string;
  /** The input of a form that leads to the last one, such as to a preview. */
  readonly before?: Fields;
  /** Of the page's forms, the one that has most of these fields is sent. */
  readonly fields: Fields | ((page: BrowserPage) => Fields);
  readonly csv?: string;
};

/** An answer from a page that was opened before the first answer was sent. */
export type LateAnswer = Answer & {
  /** The default is 409. A dead link answers 410, and a field's own error 422. */
  readonly status?: 410 | 422;
  /** The page's own words for "not recorded". */
  readonly says?: string;
};

export type Stage = BrowserSeason & { readonly host: SeasonHost };

export type Pair = {
  readonly name: string;
  /** The routes of the late answers. */
  readonly routes: readonly string[];
  readonly prepare: (stage: Stage) => Answers | Promise<Answers>;
};

type Answers = { readonly first: Answer; readonly late: readonly LateAnswer[] };

/** The words of a form that shows both versions of a field. */
export const conflict = formMessages.vi.conflictTitle;

/** Two answers on one page, which differ in their fields. */
export const opposite = (
  page: Omit<Answer, "fields">,
  first: Answer["fields"],
  late: Answer["fields"],
  outcome: Pick<LateAnswer, "says" | "status"> = {},
): Answers => ({ first: { ...page, fields: first }, late: [{ ...page, fields: late, ...outcome }] });

export const reasons = [{ reason: "Theo văn bản thứ nhất" }, { reason: "Vì một lý do khác hẳn" }] as const;

/** Reads the value of a button or a box, which a form does not send by itself. */
export function readValue({ html, text }: BrowserPage, name: string): string {
  const value = new RegExp(`name="${name}"[^>]* value="([^"]+)"`, "u").exec(html)?.[1];
  if (value === undefined) throw new Error(`The page has no control ${name}: ${text}`);
  return value;
}

export function findLink({ links, text }: BrowserPage, part: string): string {
  const link = links.find(({ href }) => href.includes(part));
  if (!link) throw new Error(`The page has no link with ${part}: ${text}`);
  return link.href;
}

/** Sends the first answer as a double click, then each late one, and then the first again. */
export async function playPair(stage: Stage, { routes, prepare }: Pair): Promise<void> {
  const { host } = stage;
  const answers = await prepare(stage);
  await host.settled();
  const first = await openTab(host, answers.first);
  const olderTabs = await Promise.all(answers.late.map((late) => openTab(host, late)));
  expect(new Set(olderTabs.map(({ route }) => route))).toEqual(new Set(routes));

  for (const page of await Promise.all([first.send(), first.send()])) expectSuccess(page, "a double click");
  await host.settled();
  const records = readRecords(host);

  for (const [index, tab] of olderTabs.entries()) {
    expectRefusal(await tab.send(), tab, answers.late[index]!);
    await host.settled();
    expect(listChanges(host, records), `what ${tab.route} changed`).toEqual([]);
  }

  expectSuccess(await first.send(), "the first answer again");
  await host.settled();
  expect(listChanges(host, records), "what the repeat changed").toEqual([]);
}

/** A record's id, a seat's key or a paper's, which means nothing to a user. */
const keys = /\b[a-z]-[a-z\d]{16}\b|[a-z]@lien-minh|achievement-report/u;

type Tab = Awaited<ReturnType<typeof openTab>>;

async function openTab({ url }: SeasonHost, { as, path, before, fields: given, csv }: Answer) {
  const browser = as === undefined ? createBrowser(url) : await signedInBrowser(url, as);
  const opened = accepted(await browser.open(path));
  const page = before ? accepted(await browser.send(opened, isChosen(opened, before), before)) : opened;
  const fields = typeof given === "function" ? given(page) : given;
  const form = page.forms.findLast(csv === undefined ? isChosen(page, fields) : ({ multipart }) => multipart);
  if (!form) throw new Error(`${path} has no form: ${page.text}`);

  return {
    route: routeOf("POST", new URL(form.action).pathname)?.routeKey.replace("POST ", ""),
    /** No option or token has a space. */
    typed: Object.values(fields).flatMap((value) =>
      typeof value === "string" && value.includes(" ") && !keys.test(value) ? value : [],
    ),
    send: () =>
      csv === undefined
        ? browser.send(page, (one) => one === form, fields)
        : browser.upload(form, { fileName: "bang.csv", mediaType: "text/csv", bytes: Buffer.from(csv) }),
  };
}

function isChosen({ forms, url }: BrowserPage, fields: Fields): (form: Form) => boolean {
  const { pathname } = new URL(url);
  const posting = forms.filter(({ method, action }) => method === "POST" && !/\/(language|sign-out)$/u.test(action));
  const weigh = (form: Form) =>
    Object.keys(fields).filter((name) => form.fields.has(name)).length +
    (new URL(form.action).pathname === pathname ? 0.5 : 0);
  const [chosen] = posting.toSorted((one, other) => weigh(other) - weigh(one));
  return (form) => form === chosen;
}

function expectSuccess({ status, text }: BrowserPage, what: string): void {
  expect(status, `${what}: ${text.slice(0, 400)}`).toBe(200);
}

function expectRefusal(page: BrowserPage, { route, typed }: Tab, late: LateAnswer): void {
  const { status = 409, says = formMessages.vi.tooLateTitle } = late;
  expect(page.status, `${route}: ${page.text.slice(0, 400)}`).toBe(status);
  expect(page.text, `${route}: ${page.text.slice(0, 400)}`).toContain(says);
  const shown = [page.text, ...page.forms.flatMap(({ fields }) => [...fields.values()])].join("\n");
  for (const text of typed) expect(shown, `the text that ${route} gives back`).toContain(text);
  expect(page.text.split(formMessages.vi.typed)[1] ?? "", `the text that ${route} gives back`).not.toMatch(keys);
}

/** A late POST may still send emails or drop an upload, and the host's timers keep their own positions. */
const housekeeping = /^S:(?:COOKIE#|LINKS?#|MAIL#|OPERATION|SENT-MAILS|SWEPT|UPLOAD#|WAITING#)/u;

/** A row that is written again may have its attributes in another order. */
function listChanges(host: SeasonHost, before: ReadonlySet<string>): string[] {
  const after = readRecords(host);
  const normalise = (rows: ReadonlySet<string>) => new Set([...rows].map((row) => canonicalJson(JSON.parse(row))));
  return [...normalise(after.difference(before)).symmetricDifference(normalise(before.difference(after)))];
}

/** Reads the database's own file, which is many times quicker than a scan. */
function readRecords({ folder }: SeasonHost): ReadonlySet<string> {
  using database = new DatabaseSync(join(folder, "dynamodb", "tables.sqlite"), { readOnly: true, timeout: 5_000 });
  const rows = database.prepare(`SELECT pk, item_json FROM "${localConfig.tables.work}"`).all();
  return new Set(rows.filter(({ pk }) => !housekeeping.test(String(pk))).map((row) => String(row["item_json"])));
}
