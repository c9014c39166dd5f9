import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { NotFound, Unavailable } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { httpHandler } from "#functions/serving/http/http-handler.ts";
import { page } from "#functions/serving/page.ts";
import { lambdaContext, anHttpEvent } from "#test/functions/platform/an-http-event.ts";
import { usePageTable } from "#test/functions/platform/page-table.ts";
import { anHtmlReply } from "#test/support/a-request.ts";
import { captureLog, type LogLine } from "#test/support/captured-log.ts";

usePageTable();

let lines: readonly LogLine[];
beforeEach(() => {
  vi.stubEnv("PUBLIC_URL", "https://awards.example");
  vi.stubEnv("STORE_ORIGIN", "https://files.example");
  lines = captureLog();
});
afterEach(() => {
  vi.unstubAllEnvs();
});

const ok = () => anHtmlReply("<p>Trang</p>");
const publicPage = (run: () => Promise<Reply>) => page({ name: "test", for: "everyone", run });
const get = anHttpEvent("GET", "/");
const token = "t".repeat(43);

describe("security headers", () => {
  it.each([
    ["a page", 200, () => publicPage(ok)],
    ["an error page", 500, () => publicPage(() => Promise.reject(new Error("broken")))],
    ["the redirect to sign in", 303, () => page({ name: "test", for: "anyone-signed-in", run: ok })],
  ])("are exactly these on %s", async (_what, status, makeHandler) => {
    const { statusCode, headers = {} } = await makeHandler()(get, lambdaContext);
    const {
      "content-security-policy": policy,
      "content-type": _type,
      location: _location,
      ...others
    } = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
    expect(statusCode).toBe(status);
    expect(String(policy).split("; ").sort()).toEqual([
      "base-uri 'none'",
      "connect-src 'self' https://files.example",
      "default-src 'none'",
      "font-src 'self'",
      "form-action 'self' https://files.example",
      "frame-ancestors 'none'",
      "img-src 'self' data: https://files.example",
      "script-src 'self'",
      "style-src 'self'",
    ]);
    expect(others).toEqual({
      "cache-control": "no-store",
      "cross-origin-opener-policy": "same-origin",
      "permissions-policy": "camera=(), geolocation=(), microphone=()",
      "referrer-policy": "no-referrer",
      "strict-transport-security": "max-age=63072000; includeSubDomains",
      "x-content-type-options": "nosniff",
      vary: "accept-encoding",
    });
    expect(lines).toMatchObject([{ status }]);
  });
});

describe("the timeout", () => {
  it("covers a middleware that hangs", async () => {
    const handler = httpHandler({
      name: "test",
      middlewares: [{ before: () => new Promise(() => undefined) }],
      run: ok,
    });
    const { statusCode, headers } = await handler(get, {
      ...lambdaContext,
      getRemainingTimeInMillis: () => 410,
    });
    expect([statusCode, headers?.["retry-after"]]).toEqual([503, "5"]);
    expect(lines).toMatchObject([{ level: "ERROR", error: { name: "Unavailable" } }]);
  });
});

describe("CSRF protection of a link's page", () => {
  it.each([
    ["its CSRF token", createCsrfToken(token), {}, 200],
    ["its CSRF token and a hidden origin", createCsrfToken(token), { origin: "null" }, 200],
    ["no CSRF token", "", {}, 403],
    ["another link's CSRF token", createCsrfToken("u".repeat(43)), {}, 403],
    ["another origin", createCsrfToken(token), { origin: "https://other.example" }, 403],
    ["a cross-site mark", createCsrfToken(token), { "sec-fetch-site": "cross-site" }, 403],
  ])("checks a form posted with %s", async (_what, nonce, headers, status) => {
    const event = anHttpEvent("POST", `/review/${token}`, {
      pathParameters: { link: token },
      headers: { "content-type": "application/x-www-form-urlencoded", ...headers },
      body: `nonce=${nonce}`,
    });
    const response = await page({ name: "test", for: "link", run: ok })(event, lambdaContext);
    expect(response.statusCode).toBe(status);
    expect(JSON.stringify(lines)).not.toContain(token);
  });
});

describe("the log", () => {
  it("records the level, request id, record id and cause of a failure", async () => {
    const cause = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
    const handler = publicPage(() => Promise.reject(new Unavailable("table", { cause })));
    const id = "n-0123456789abcdef";
    await handler(anHttpEvent("GET", `/nominations/${id}`, { pathParameters: { id } }), lambdaContext);
    expect(lines).toMatchObject([
      {
        level: "ERROR",
        handler: "test",
        requestId: "1",
        recordId: id,
        status: 503,
        error: { name: "Unavailable", message: "table", cause: { code: "ECONNRESET" } },
      },
    ]);
  });

  it("does not count a caller's mistake as an error", async () => {
    await publicPage(() => Promise.reject(new NotFound("nomination")))(get, lambdaContext);
    expect(lines).toMatchObject([{ level: "INFO", status: 404, rejectedAs: "NotFound" }]);
  });

  it("keeps the request ids of overlapping invocations apart", async () => {
    const slow = Promise.withResolvers<Reply>();
    const handler = httpHandler({
      name: "test",
      run: ({ rawPath }) => (rawPath === "/slow" ? slow.promise : anHtmlReply("", 202)),
    });
    const first = handler(anHttpEvent("GET", "/slow"), { ...lambdaContext, awsRequestId: "first" });
    await handler(get, { ...lambdaContext, awsRequestId: "second" });
    slow.resolve(await ok());
    await first;
    expect(lines).toMatchObject([
      { requestId: "second", status: 202 },
      { requestId: "first", status: 200 },
    ]);
  });
});
