// @module-tag premerge

import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { createAwsCaller } from "#infra/local/aws-call.ts";
import { machineArn } from "#infra/local/host/local-config.ts";
import { fixtureFunctions } from "./fixtures/functions.ts";
import { startTestHost } from "./test-host.ts";

let host: Awaited<ReturnType<typeof startTestHost>>;
beforeAll(async () => {
  const { LoadRegistry, SignIn } = manifest;
  const functions = { ...fixtureFunctions, LoadRegistry, SignIn };
  host = await startTestHost({ functions, clockStart: Date.UTC(2026, 9, 12, 1) });
  const people = [{ id: "hoa", name: "Y Hoa", email: "hoa@kontum.example" }];
  await host.invoke("LoadRegistry", { people });
});
afterAll(() => host[Symbol.asyncDispose]());

const get = (path: string, headers: Record<string, string> = {}) => fetch(host.url + path, { headers });
const post = (path: string, body: unknown, headers: Record<string, string> = {}) =>
  fetch(host.url + path, { method: "POST", body: JSON.stringify(body), headers });

describe("one host's local routes, in order", { shuffle: false }, () => {
  describe("the virtual clock", () => {
    const now = async () => ((await (await get("/_local/clock")).json()) as { now: string }).now;

    it("starts at the configured time", async () => {
      expect(await now()).toMatch(/^2026-10-12T01:0/);
    });

    it("skips no time while a workflow step runs", async () => {
      const clockStart = Date.UTC(2026, 9, 12, 1);
      const stepEnded = Promise.withResolvers<number>();
      await using busy = await startTestHost({
        clockStart,
        wrapTaskCaller: () => async () => {
          await sleep(500);
          stepEnded.resolve(busy.clock.now());
          return { payload: {} };
        },
      });
      const states = { url: busy.endpoints.states, name: "states", target: "AWSStepFunctions" };
      await createAwsCaller(states, busy.access)("StartExecution", {
        stateMachineArn: machineArn("session"),
        input: JSON.stringify({ sessionId: "s-1", round: 1, secondsToAnswer: 86_400 }),
      });

      await fetch(`${busy.url}/_local/clock`, { method: "POST", body: '{"advance":"PT40M"}' });

      expect(await stepEnded.promise).toBeLessThan(clockStart + 40 * 60_000);
      expect(busy.clock.now()).toBeGreaterThanOrEqual(clockStart + 40 * 60_000);
    });

    it.each([
      ["by a duration", { advance: "P3DT1H30M" }, "2026-10-15T02:3"],
      ["to a moment", { to: "2026-11-01T00:00:00+07:00" }, "2026-10-31T17:0"],
    ])("is moved %s", async (_how, body, expected) => {
      const response = await post("/_local/clock", body);
      expect(response.status).toBe(200);
      expect(((await response.json()) as { now: string }).now).toContain(expected);
      expect(await now()).toContain(expected);
    });

    it("accepts JSON sent with a form content type, as curl does", async () => {
      const headers = { "content-type": "application/x-www-form-urlencoded" };
      expect((await post("/_local/clock", { advance: "PT0S" }, headers)).status).toBe(200);
    });

    it("accepts a form post and redirects back", async () => {
      const body = new URLSearchParams({ advance: "PT1H" });
      const moved = await fetch(`${host.url}/_local/clock`, {
        method: "POST",
        body,
        redirect: "manual",
      });
      expect([moved.status, moved.headers.get("location")]).toEqual([303, "/_local"]);
      expect(await (await get("/_local")).text()).toContain("2026-10-31T18:0");
    });

    it("accepts its own page's buttons with the headers a browser sends", async () => {
      const page = await get("/_local");
      const policies = `${page.headers.get("referrer-policy")} ${await page.text()}`;
      // Under this policy, browsers send `Origin: null` even for same-origin forms.
      const origin = policies.includes("no-referrer") ? "null" : host.url;
      const moved = await fetch(`${host.url}/_local/clock`, {
        method: "POST",
        body: new URLSearchParams({ advance: "PT0S" }),
        redirect: "manual",
        headers: { origin, "sec-fetch-site": "same-origin" },
      });
      expect(moved.status).toBe(303);
    });

    it.each([
      [{ advance: "3 days" }],
      [{ advance: "P" }],
      [{ advance: "P1M" }],
      [{ advance: "P99999D" }],
      [{ to: "2020-01-01T00:00:00Z" }],
      [{}],
      ["{"],
    ])("rejects %j", async (body) => {
      expect((await post("/_local/clock", body)).status).toBe(400);
    });
  });

  describe("signing in without a browser", () => {
    it("returns the product's session cookie, however far ahead the clock is", async () => {
      await post("/_local/clock", { advance: "P2D" });
      const response = await post("/_local/sign-in", { email: "Hoa@KonTum.example" });
      expect(response.status).toBe(200);
      const [cookie = "", ...otherCookies] = response.headers.getSetCookie();
      expect([cookie, otherCookies]).toEqual([
        expect.stringMatching(/^session=[\w-]{43}\.[\w-]+; Max-Age=\d+; Path=\/; HttpOnly; SameSite=Lax$/),
        [],
      ]);
      expect(await response.json()).toEqual({ cookie: cookie.split(";")[0] });
    });

    it("offers the officer, a council member and the administrator first, then the tour's other roles", async () => {
      const html = await (await get("/_local/sign-in")).text();
      const offered = [...html.matchAll(/<button class="row" name="email" value="(\w+)/gu)].map(([, name]) => name);
      expect(offered.slice(0, 7)).toEqual(["vanthu", "hoidong02", "quantri", "tham", "lanh", "tccb", "chutich"]);
    });

    it("also works from the user picker page, without JavaScript", async () => {
      const page = await get("/_local/sign-in");
      expect(await page.text()).toMatch(
        /<form method="post" action="\/_local\/sign-in">[^]*<button[^>]* name="email" value="quantri@lmhtxvn.example"><b>/,
      );
      const choose = (email: string) =>
        fetch(`${host.url}/_local/sign-in`, {
          method: "POST",
          body: new URLSearchParams({ email }),
          redirect: "manual",
          headers: { origin: host.url, "sec-fetch-site": "same-origin" },
        });
      const chosen = await choose("hoa@kontum.example");
      expect([chosen.status, chosen.headers.get("location")]).toEqual([303, "/"]);
      expect(chosen.headers.getSetCookie().join()).toMatch(/^session=/);
      const refused = await choose('"><b>nobody');
      expect([refused.status, refused.headers.getSetCookie()]).toEqual([400, []]);
      expect(await refused.text()).not.toContain("<b>nobody");
    });

    it.each([
      [{ "accept-language": "en-US,en" }, ["language=en"]],
      [{ "accept-language": "en-US,en", cookie: "language=vi" }, []],
      [{ "accept-language": "vi-VN,en" }, []],
    ])("carries the picker's language into the product for %o", async (headers, expected) => {
      const body = new URLSearchParams({ email: "hoa@kontum.example" });
      const chosen = await fetch(`${host.url}/_local/sign-in`, { method: "POST", body, headers, redirect: "manual" });
      const mailbox = await fetch(`${host.url}/_local/mail`, { headers: { ...headers, accept: "text/html" } });
      for (const response of [chosen, mailbox])
        expect(response.headers.getSetCookie().flatMap((one) => /^language=\w+/u.exec(one) ?? [])).toEqual(expected);
    });

    it("rejects an unregistered address", async () => {
      const response = await post("/_local/sign-in", { email: "stranger@kontum.example" });
      expect([response.status, response.headers.getSetCookie()]).toEqual([404, []]);
    });

    it("rejects a malformed address", async () => {
      expect((await post("/_local/sign-in", { email: "hoa" })).status).toBe(400);
      expect((await post("/_local/sign-in", [])).status).toBe(400);
    });
  });

  describe("Lambda's Invoke path", () => {
    const invoke = (name: string, payload: unknown, headers = {}) =>
      post(`/2015-03-31/functions/${name}/invocations`, payload, headers);

    it.each(["Misbehave", "arn:aws:lambda:ap-southeast-1:000000000000:function:Misbehave", "Misbehave:1"])(
      "invokes a function named %s",
      async (name) => {
        const response = await invoke(encodeURIComponent(name), { way: "print" });
        expect([response.status, await response.text()]).toEqual([200, '"printed"']);
      },
    );

    it("reports a function's error", async () => {
      const response = await invoke("Misbehave", { way: "throw" });
      expect(response.status).toBe(200);
      expect(response.headers.get("x-amz-function-error")).toBe("Unhandled");
      expect(await response.json()).toMatchObject({
        errorType: "Unavailable",
        errorMessage: "the register is closed",
      });
    });

    it("refuses an unknown function and a payload that is not JSON", async () => {
      const unknown = await invoke("NeverHeardOf", {});
      expect([unknown.status, unknown.headers.get("x-amzn-errortype")]).toEqual([404, "ResourceNotFoundException"]);
      const url = `${host.url}/2015-03-31/functions/Misbehave/invocations`;
      expect((await fetch(url, { method: "POST", body: "{" })).status).toBe(400);
    });

    it("accepts an asynchronous invocation", async () => {
      const response = await invoke("KeepOne", { act: "write" }, { "x-amz-invocation-type": "Event" });
      expect(response.status).toBe(202);
      await expect.poll(() => host.invoke("ReadOne", { act: "read" })).toBe("yes");
    });
  });

  it("lists the services", async () => {
    const endpoints = (await (await get("/_local/endpoints")).json()) as Record<string, string>;
    expect(Object.keys(endpoints)).toEqual(["dynamodb", "s3", "states", "ses", "kms"]);
  });

  it("serves executions as a page to browsers and as JSON otherwise", async () => {
    expect(await (await get("/_local/executions")).json()).toEqual([]);
    const page = await get("/_local/executions", { accept: "text/html" });
    expect(page.headers.get("content-type")).toContain("text/html");
  });

  it("rejects cross-site requests", async () => {
    const crossSiteHeaders = [{ origin: "https://elsewhere.example" }, { "sec-fetch-site": "cross-site" }];
    for (const headers of crossSiteHeaders) {
      expect((await post("/_local/sign-in", { email: "hoa@kontum.vn" }, headers)).status).toBe(403);
      expect((await post("/2015-03-31/functions/Misbehave/invocations", {}, headers)).status).toBe(403);
    }
  });
});
