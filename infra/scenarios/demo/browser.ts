import { createHash } from "node:crypto";
import { parse, type HTMLElement } from "node-html-parser";
import { createCookieJar, type CookieJar } from "#infra/local/host/gateway/cookie-jar.ts";
import { fetchWithRetry } from "./fetch-with-retry.ts";

/** An HTML form with the values that a browser would submit if nothing were edited. */
export type Form = {
  readonly action: string;
  readonly method: string;
  readonly multipart: boolean;
  readonly fields: URLSearchParams;
};

/** A page fetched by the simulated browser, with its parsed text, forms and links. */
export type BrowserPage = {
  readonly url: string;
  readonly status: number;
  readonly html: string;
  readonly title: string;
  readonly text: string;
  readonly forms: readonly Form[];
  readonly links: readonly { readonly href: string; readonly text: string }[];
};

type ChosenFile = {
  readonly fileName: string;
  readonly mediaType: string;
  readonly bytes: Uint8Array;
};

/** A simulated browser that stores cookies, follows redirects and submits forms. */
export type SimulatedBrowser = {
  readonly open: (path: string, extraCookie?: string) => Promise<BrowserPage>;
  /** Submits the first matching form with `values` overriding its fields. An array repeats the field. */
  readonly send: (
    page: BrowserPage,
    matches: (form: Form) => boolean,
    values?: Readonly<Record<string, string | readonly string[]>>,
  ) => Promise<BrowserPage>;
  /** Submits a multipart form with a file. */
  readonly upload: (form: Form, file: ChosenFile) => Promise<BrowserPage>;
  readonly download: (path: string) => Promise<Uint8Array>;
};

function fieldValue(field: HTMLElement): string | undefined {
  if (field.hasAttribute("disabled")) return undefined;
  const tag = field.rawTagName.toLowerCase();
  if (tag === "textarea") return field.textContent.replace(/^\n/, "");
  if (tag === "select") {
    const options = field.querySelectorAll("option");
    const chosen = options.find((option) => option.hasAttribute("selected")) ?? options[0];
    return chosen?.getAttribute("value") ?? chosen?.textContent;
  }
  const type = field.getAttribute("type") ?? "text";
  if (["submit", "button", "file", "image", "reset"].includes(type)) return undefined;
  if (["radio", "checkbox"].includes(type) && !field.hasAttribute("checked")) return undefined;
  return field.getAttribute("value") ?? (type === "checkbox" ? "on" : "");
}

function parseForm(form: HTMLElement, url: string): Form {
  const fields = new URLSearchParams();
  for (const field of form.querySelectorAll("input, select, textarea")) {
    const name = field.getAttribute("name");
    const value = fieldValue(field);
    if (name !== undefined && value !== undefined) fields.append(name, value);
  }
  return {
    action: new URL(form.getAttribute("action") ?? url, url).href,
    method: (form.getAttribute("method") ?? "get").toUpperCase(),
    multipart: form.getAttribute("enctype") === "multipart/form-data",
    fields,
  };
}

/** Parses the HTML lazily, because for many pages only the status matters. */
function createPage(url: string, status: number, html: string): BrowserPage {
  let parsed: HTMLElement | undefined;
  let text: string | undefined;
  let forms: readonly Form[] | undefined;
  const document = () => (parsed ??= parse(html));
  return {
    url,
    status,
    html,
    get title() {
      return document().querySelector("title")?.textContent ?? "";
    },
    get text() {
      return (text ??= (document().querySelector("main") ?? document()).structuredText);
    },
    /** Cached, so that callers can compare forms by identity and edit their fields. */
    get forms() {
      return (forms ??= document()
        .querySelectorAll("form")
        .map((form) => parseForm(form, url)));
    },
    get links() {
      return document()
        .querySelectorAll("a[href]")
        .map((link) => ({
          href: new URL(link.getAttribute("href") ?? "", url).href,
          text: link.textContent.trim(),
        }));
    },
  };
}

export const hasPendingUploads = ({ html }: BrowserPage): boolean => html.includes("data-pending");

export const postsTo = (path: string) => (form: Form) => new URL(form.action).pathname === path;

const maxRedirects = 8;

let sentForms = 0;

/** Counts the forms and uploads that all browsers of this process have posted, without retries. */
export const countSentForms = (): number => sentForms;

/** Creates a simulated browser, with its own cookies, for the host at `baseUrl`. */
export function createBrowser(baseUrl: string, jar: CookieJar = createCookieJar()): SimulatedBrowser {
  const follow = async (start: string, init: RequestInit = {}, extraCookie?: string): Promise<BrowserPage> => {
    let url = new URL(start, baseUrl).href;
    let request: RequestInit = init;
    if (init.method === "POST") sentForms += 1;
    for (let step = 0; step <= maxRedirects; step += 1) {
      const isSameOrigin = url.startsWith(baseUrl);
      const cookie = [jar.header()["cookie"], extraCookie].filter(Boolean).join("; ");
      const response = await fetchWithRetry(url, {
        ...request,
        redirect: "manual",
        // Compression gains nothing over loopback.
        headers: {
          accept: "text/html",
          "accept-encoding": "identity",
          ...(isSameOrigin && { cookie }),
        },
      });
      if (isSameOrigin) jar.store(response);
      const location = response.headers.get("location");
      if (location === null || response.status < 300 || response.status > 399) {
        return createPage(url, response.status, await response.text());
      }
      await response.body?.cancel();
      url = new URL(location, url).href;
      request = {};
    }
    throw new Error(`too many redirects from ${start}`);
  };

  return {
    open: async (path, extraCookie) => {
      const page = await follow(path, {}, extraCookie);
      // An error page does not show what was done, so the caller must not act on it.
      if (page.status >= 500) throw new Error(`The page “${page.title}” returned status ${page.status}`);
      return page;
    },
    send: (page, matches, values = {}) => {
      const form = page.forms.find(matches);
      if (!form) throw new Error(`no such form on “${page.title}” (${page.status}): ${page.text}`);
      const fields = new URLSearchParams(form.fields);
      for (const [name, value] of Object.entries(values)) {
        fields.delete(name);
        for (const item of typeof value === "string" ? [value] : value) fields.append(name, item);
      }
      if (form.method === "GET") {
        return follow(`${form.action.split("?")[0] ?? ""}?${fields.toString()}`);
      }
      return follow(form.action, { method: "POST", body: fields });
    },
    upload: (form, file) => {
      const body = new FormData();
      for (const [name, value] of form.fields) body.append(name, value);
      const blob = new Blob([Buffer.from(file.bytes)], { type: file.mediaType });
      body.append("file", blob, file.fileName);
      return follow(form.action, { method: "POST", body });
    },
    download: async (path) => {
      const response = await fetchWithRetry(new URL(path, baseUrl), { headers: jar.header() });
      if (!response.ok) throw new Error(`Downloading ${path} failed with status ${response.status}`);
      return new Uint8Array(await response.arrayBuffer());
    },
  };
}

const browsers = new Map<string, Promise<SimulatedBrowser>>();

/** Discards all signed-in browsers. Sessions expire after half a day, and scenarios skip days. */
export function closeBrowsers(): void {
  browsers.clear();
}

/** Returns a browser signed in as a registered user, cached per host and email address. */
export function signedInBrowser(baseUrl: string, email: string): Promise<SimulatedBrowser> {
  const key = `${baseUrl} ${email}`;
  const open = browsers.get(key) ?? signIn(baseUrl, email);
  browsers.set(key, open);
  return open;
}

/** Makes `signedInBrowser` return a browser that has signed in by itself, on a site without `/_local`. */
export function rememberBrowser(baseUrl: string, email: string, browser: SimulatedBrowser): void {
  browsers.set(`${baseUrl} ${email}`, Promise.resolve(browser));
}

async function signIn(baseUrl: string, email: string): Promise<SimulatedBrowser> {
  const jar = createCookieJar();
  const response = await fetchWithRetry(`${baseUrl}/_local/sign-in`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ email }),
  });
  if (!response.ok) throw new Error(`Signing in as ${email} failed: ${await response.text()}`);
  await response.body?.cancel();
  jar.store(response);
  return createBrowser(baseUrl, jar);
}

export type Wait = { readonly intervalMs?: number; readonly timeoutMs?: number };

/** The embedded host does most of its background work within this time. */
const firstPauseMs = 100;

/**
 * Polls `check` until it returns a value other than undefined. The pauses double until they reach `intervalMs`. The
 * limit applies to the pauses and to this process's CPU time, not to the elapsed time, so that it does not run out
 * while a busy machine serves other processes.
 */
export async function pollUntil<T>(
  description: string,
  check: () => Promise<T | undefined>,
  intervalMs = 40,
  timeoutMs = 120_000,
): Promise<T> {
  const cpuAtStart = process.cpuUsage();
  let pausedMs = 0;
  for (;;) {
    const found = await check();
    if (found !== undefined) return found;
    const { user, system } = process.cpuUsage(cpuAtStart);
    if (Math.max(pausedMs, (user + system) / 1000) > timeoutMs) throw new Error(`Timed out waiting for ${description}`);

    const pauseMs = Math.min(firstPauseMs + pausedMs, intervalMs);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    pausedMs += pauseMs;
  }
}

const idAlphabet = "0123456789abcdefghijklmnopqrstuvwxyz";

/**
 * Derives a record id from a name. It is the same in every run, so a restarted scenario resubmits the same form instead
 * of creating a duplicate.
 */
export const stableId = (kind: "d" | "n" | "r" | "s", name: string): string =>
  `${kind}-${[...createHash("sha256").update(name).digest()]
    .slice(0, 16)
    .map((byte) => idAlphabet.charAt(byte % idAlphabet.length))
    .join("")}`;
