import { parse } from "node-html-parser";
import { createCookieJar } from "#infra/local/host/gateway/cookie-jar.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { fetchSessionCookie, rawRequest } from "#test/journeys/support/http-helpers.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { makeStandInFile } from "./stand-in-file.ts";
import { type LinkStep, type RequestStep, uploadPath } from "./steps.ts";

type Answer = { readonly url: string; readonly as: string | undefined; readonly text: string };

/** Sends recorded requests to a host, with that host's tokens, ids and served values. */
export function createReplayer(host: SeasonHost) {
  const values = new Map<string, string>();
  const links = new Map<string, LinkStep>();
  const cookies = new Map<string, string>();
  const anonymous = createCookieJar();
  const answers: Answer[] = [];

  const findInMail = async (to: string, pattern: RegExp, about = "") => {
    const mail = (await fetchEmailsTo(host.url, to))
      .map(({ text }) => text.replaceAll(/\s+/gu, " "))
      .find((text) => pattern.test(text) && text.includes(about));
    if (mail === undefined) throw new Error(`No email to ${to} has ${pattern} and "${about}"`);
    return pattern.exec(mail)?.[0] ?? "";
  };

  /** An unknown id is what an earlier response has after the same two path segments. */
  const resolvePath = (path: string) =>
    path.split(/\{(\w+)\}/u).reduce((start, part, index) => {
      if (index % 2 === 0) return start + part;
      const before = start.split("/").slice(-2).join("/");
      const members = [...values.values()].filter((value) => value.startsWith("n-"));
      const nextMember = `${members.map((id) => `(?!${id})`).join("")}n-\\w{16}`;
      const shape = part.startsWith("member") ? nextMember : String.raw`[0-9a-f]{64}|[flt]-\w{16}`;
      const pattern = new RegExp(`(?<=${before})(?:${shape})`, "u");
      const source = values.has(part) ? undefined : answers.findLast(({ text }) => pattern.test(text));
      const value = values.get(part) ?? pattern.exec(source?.text ?? "")?.[0];
      if (value === undefined) throw new Error(`No response names {${part}} of ${path}`);
      values.set(part, value);
      return start + value;
    });

  const findServedForm = ({ as, path, file }: RequestStep) => {
    const { pathname } = new URL(resolvePath(path), host.url);
    for (const answer of answers.toReversed()) {
      if (answer.as !== as && path !== uploadPath) continue;
      for (const form of parse(answer.text).querySelectorAll('form[method="post"]')) {
        const action = new URL(form.getAttribute("action") ?? "", answer.url);
        const served = (name: string) =>
          form.querySelectorAll(`[name="${name}"]`).map((one) => one.getAttribute("value") ?? "");
        const hasSlot = file?.slot === undefined || served("key")[0]?.includes(`/${file.slot}/`);
        if (action.pathname === pathname && hasSlot) return { origin: action.origin, served };
      }
    }
    return undefined;
  };

  const fillForm = async (step: RequestStep) => {
    const { fields = {}, file } = step;
    const form = findServedForm(step);
    const body = file ? new FormData() : new URLSearchParams();
    for (const [name, recorded] of Object.entries(fields)) {
      const value =
        recorded === "{code}"
          ? await findInMail(String(fields["email"]), /\b\d{4}-\d{4}\b/u)
          : (recorded ?? form?.served(name) ?? []);
      for (const one of [value].flat()) body.append(name, one);
    }
    if (file && body instanceof FormData) body.append("file", await makeStandInFile(file));
    return { origin: form?.origin ?? host.url, body };
  };

  const cookieOf = async (email: string) => {
    cookies.set(email, cookies.get(email) ?? (await fetchSessionCookie(host.url, email)));
    return cookies.get(email) ?? "";
  };

  return {
    linkOf: (path: string) => links.get(/\{(\w+)\}/u.exec(path)?.[1] ?? ""),

    async readLink(step: LinkStep) {
      const pattern = new RegExp(`(?<=/${step.kind}/)[\\w-]{43}`, "u");
      links.set(step.link, step);
      values.set(step.link, await findInMail(step.to, pattern, step.about));
    },

    /** No recording reads a reminder, so the scheduled functions run only at the end of a move. */
    async moveClock(to: string) {
      // A step in progress would seem to take the skipped time.
      await host.settled();
      await host.clock.advance(Math.max(Date.parse(to) - host.clock.now(), 0), { isIdle: true });
      await host.settled();
      cookies.clear();
    },

    async send(step: RequestStep) {
      const { as, method, accept = "text/html" } = step;
      const { origin = host.url, body = null } = method === "POST" ? await fillForm(step) : {};
      const url = new URL(resolvePath(step.path), origin).href;
      const session = as === undefined ? anonymous.header() : { cookie: await cookieOf(as) };
      const headers = { ...session, accept, "accept-encoding": "identity" };
      const response = await rawRequest(url, { method, body, headers });
      if (as === undefined) anonymous.store(response);
      answers.push({ url, as, text: (response.headers.get("location") ?? "") + response.text });
      if (method === "POST") await host.settled();
      return response;
    },
  };
}

export type Replayer = ReturnType<typeof createReplayer>;
