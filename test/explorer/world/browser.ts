import { createCookieJar } from "#infra/local/host/gateway/cookie-jar.ts";
import type { Host } from "#infra/local/host/host.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { isVacatedAddress } from "#schemas/values/vacated-address.ts";
import { type Page, parsePage } from "../forms/page.ts";
import { isBucketUrl, isLeftOut } from "./routes.ts";

export type Browser = {
  /** Undefined for a visitor who is not signed in. */
  readonly person: Person | undefined;
  readonly open: (path: string) => Promise<Page>;
  readonly post: (url: URL, body: FormData | URLSearchParams) => Promise<Page>;
  /** Posts a file, and neither follows the redirect nor waits for the check. Returns the status. */
  readonly upload: (url: URL, body: FormData | URLSearchParams) => Promise<number>;
  /** Returns undefined if the file is not served. */
  readonly download: (path: string) => Promise<Uint8Array | undefined>;
};

const maxRedirects = 8;
/** Half of a web session's life. */
const signInEveryMs = 6 * 3_600_000;

/** Creates browsers that reach only the host's gateway and its bucket. */
export function createBrowsers(host: Host, finishScans: () => Promise<void>) {
  const origins = [host.url, host.endpoints.s3].map((url) => new URL(url).origin);
  const signedIn = new Map<string, { browser: Browser; sinceMs: number }>();

  const create = (person?: Person, jar = createCookieJar()): Browser => {
    const request = async (start: URL, body?: FormData | URLSearchParams, follows = true) => {
      let url = start;
      for (let count = 0; count <= maxRedirects; count += 1) {
        if (!origins.includes(url.origin) || isLeftOut(url.pathname))
          throw new Error(`The explorer sends no request to ${url.origin}${url.pathname}`);
        const isGateway = url.origin === origins[0];
        const response = await fetch(url, {
          ...(count === 0 && body && { method: "POST", body }),
          redirect: "manual",
          headers: {
            accept: "text/html",
            "accept-encoding": "identity",
            ...(isGateway && jar.header()),
          },
        });
        if (isGateway) jar.store(response);
        const location = response.headers.get("location");
        if (location === null || !follows) return { url, response, wasRedirected: count > 0 };
        await response.body?.cancel();
        // The bucket's event starts the check of the file, which the next page would wait for.
        if (isBucketUrl(url)) await finishScans();
        url = new URL(location, url);
      }
      throw new Error(`${start.pathname} redirects more than ${maxRedirects} times`);
    };
    const load = async (start: URL, body?: FormData | URLSearchParams) => {
      const { url, response, wasRedirected } = await request(start, body);
      const text = await response.text();
      const isHtml = response.headers.get("content-type")?.includes("html") ?? false;
      return parsePage(url, response.status, isHtml ? text : "", wasRedirected);
    };
    return {
      person,
      open: (path) => load(new URL(path, host.url)),
      post: load,
      upload: async (url, body) => {
        const { response } = await request(url, body, false);
        await response.body?.cancel();
        return response.status;
      },
      download: async (path) => {
        const { response } = await request(new URL(path, host.url));
        const bytes = await response.bytes();
        return response.ok ? bytes : undefined;
      },
    };
  };

  return {
    anonymous: () => create(),
    /** Returns undefined if the product does not let the person in. */
    signIn: async (person: Person): Promise<Browser | undefined> => {
      // The host's shortcut skips the emailed code, which she could not get.
      if (isVacatedAddress(person.email)) return undefined;
      const key = `${person.id} ${person.email}`;
      const known = signedIn.get(key);
      if (known && host.clock.now() - known.sinceMs < signInEveryMs) return known.browser;
      const response = await fetch(`${host.url}/_local/sign-in`, {
        method: "POST",
        body: JSON.stringify({ email: person.email }),
      });
      await response.body?.cancel();
      if (!response.ok) return undefined;
      const jar = createCookieJar();
      jar.store(response);
      const browser = create(person, jar);
      signedIn.set(key, { browser, sinceMs: host.clock.now() });
      return browser;
    },
    forgetSessions: () => {
      signedIn.clear();
    },
  };
}
