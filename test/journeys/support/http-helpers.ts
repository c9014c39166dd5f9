import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";

/** An HTTP response with its body read as text. */
export type RawResponse = {
  readonly status: number;
  readonly text: string;
  readonly headers: Headers;
};

/** Sends a request as is, without a cookie jar and without following redirects. */
export const rawRequest = async (url: string, init: RequestInit = {}): Promise<RawResponse> => {
  const headers = new Headers(init.headers);
  // Compressing and expanding every page costs time, and proves nothing new.
  if (!headers.has("accept-encoding")) headers.set("accept-encoding", "identity");
  const response = await fetch(url, { redirect: "manual", ...init, headers });
  return { status: response.status, text: await response.text(), headers: response.headers };
};

/** Extracts the CSRF token from a page's form. */
export const extractCsrfToken = ({ text }: Pick<RawResponse, "text">): string =>
  /name="nonce" value="([^"]+)"/.exec(text)?.[1] ?? "";

/** Form fields. Use pairs to repeat a name. */
export type FormFields = Readonly<Record<string, string>> | readonly (readonly [string, string])[];

const toPairs = (fields: FormFields): [string, string][] =>
  (Array.isArray(fields) ? fields : Object.entries(fields)) as [string, string][];

/** Posts a form with a valid CSRF token, derived from the link token or else read from the page. */
export const postForm = async (
  url: string,
  fields: FormFields,
  headers: Readonly<Record<string, string>> = {},
): Promise<RawResponse> => {
  const [, token] = linkPattern.exec(url) ?? [];
  const nonce = token === undefined ? extractCsrfToken(await rawRequest(url, { headers })) : createCsrfToken(token);
  const body = new URLSearchParams([["nonce", nonce], ...toPairs(fields)]);
  return rawRequest(url, { method: "POST", body, headers });
};

/** Matches the path of an emailed link and captures its token. */
export const linkPattern = /\/(?:review|ballot|sign|chair)\/([\w-]{43})/;

/** Returns the link URLs in emails to `address` that contain the given text, newest first. */
export const findEmailedLinks = async (home: string, address: string, containing: string): Promise<string[]> =>
  (await fetchEmailsTo(home, address))
    .filter(({ subject, text }) => `${subject} ${text}`.replaceAll(/\s+/g, " ").includes(containing))
    .flatMap(({ text }) => linkPattern.exec(text)?.[0] ?? [])
    .map((path) => home + path);

/** Waits for a matching review on the reviewer's emailed list and returns its URL. */
export const waitForReviewUrl = async (home: string, address: string, containing: string): Promise<string> =>
  home + (await waitForReviewPath(home, address, containing));

/** Signs a user in and returns the Cookie header value. */
export const fetchSessionCookie = async (home: string, email: string): Promise<string> => {
  const response = await fetch(`${home}/_local/sign-in`, {
    method: "POST",
    body: JSON.stringify({ email }),
    headers: { "content-type": "application/json" },
  });
  await response.body?.cancel();
  return response.headers
    .getSetCookie()
    .map((cookie) => cookie.split(";")[0] ?? "")
    .join("; ");
};
