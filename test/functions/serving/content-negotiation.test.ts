import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page } from "#functions/serving/page.ts";
import { lambdaContext, anHttpEvent } from "#test/functions/platform/an-http-event.ts";
import { usePageTable } from "#test/functions/platform/page-table.ts";
import { anHtmlReply } from "#test/support/a-request.ts";

usePageTable();

beforeAll(() => {
  vi.stubEnv("PUBLIC_URL", "http://localhost:3000");
  vi.spyOn(process.stdout, "write").mockReturnValue(true);
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterAll(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

const respondWith = (status: number) => () => anHtmlReply("<p>Trang</p>", status);
const failWith = (error: Error) => () => Promise.reject(error);
const link = { pathParameters: { link: "A".repeat(43) } };
const asForm = { headers: { "content-type": "application/x-www-form-urlencoded" }, body: "a=1" };

const publicPage = (run: () => Promise<Reply>) => page({ name: "test", for: "everyone", run });
const linkPage = page({ name: "test", for: "link", run: respondWith(200) });
const signedInPage = page({ name: "test", for: "anyone-signed-in", run: respondWith(200) });

type Case = [string, ReturnType<typeof page>, Parameters<typeof anHttpEvent>, number];
const cases: Case[] = [
  ["a validation error", publicPage(respondWith(422)), ["GET", "/"], 422],
  ["a conflict", publicPage(respondWith(409)), ["GET", "/"], 409],
  ["a void link", publicPage(respondWith(410)), ["GET", "/"], 410],
  ["an unknown page", publicPage(failWith(new NotFound("x"))), ["GET", "/"], 404],
  ["a forbidden action", publicPage(failWith(new Forbidden("x"))), ["GET", "/"], 403],
  ["an internal error", publicPage(failWith(new Error("x"))), ["GET", "/"], 500],
  ["an unsupported method", publicPage(respondWith(200)), ["PUT", "/"], 400],
  ["a non-form body", publicPage(respondWith(200)), ["POST", "/", { body: "x" }], 400],
  ["a missing CSRF token", linkPage, ["POST", "/", { ...asForm, ...link }], 403],
  ["a signed-out GET", signedInPage, ["GET", "/"], 401],
  ["a signed-out POST", signedInPage, ["POST", "/", asForm], 401],
];

const send = async (
  handler: Case[1],
  [method, path, overrides]: Case[2],
  accept: string,
): Promise<{ status: number; type: string; body: string }> => {
  const headers = { ...overrides?.headers, accept };
  const event = anHttpEvent(method, path, { ...overrides, headers });
  const { statusCode = 0, headers: responseHeaders, body = "" } = await handler(event, lambdaContext);
  return { status: statusCode, type: String(responseHeaders?.["content-type"]), body };
};

describe("a client that accepts JSON", () => {
  it.each(cases)("gets problem details for %s", async (_what, handler, request, status) => {
    for (const accept of ["application/json", "application/problem+json, */*;q=0.1"]) {
      const response = await send(handler, request, accept);
      expect(response).toMatchObject({ status, type: "application/problem+json" });
      expect(JSON.parse(response.body)).toMatchObject({
        status,
        title: expect.any(String) as string,
      });
    }
  });

  it("gets a successful response unchanged", async () => {
    const response = await send(publicPage(respondWith(200)), ["GET", "/"], "application/json");
    expect(response).toMatchObject({ status: 200, body: "<!doctype html><p>Trang</p>" });
  });
});

describe("a browser", () => {
  it.each([
    ["same-origin", true],
    ["same-site", false],
  ])("is told that its role may have changed, if a refused form is %s: %s", async (site, isTold) => {
    const headers = { ...asForm.headers, "sec-fetch-site": site };
    for (const [error, status] of [
      [new NotFound("x"), 404],
      [new Forbidden("x"), 403],
    ] as const) {
      const response = await send(publicPage(failWith(error)), ["POST", "/", { ...asForm, headers }], "text/html");
      expect([response.status, response.body.includes("vai trò của ông/bà đã đổi")]).toEqual([status, isTold]);
    }
  });

  it.each(cases)("gets an HTML page for %s", async (_what, handler, request, status) => {
    const accept = "text/html,application/xhtml+xml,application/json;q=0.9,*/*;q=0.8";
    const response = await send(handler, request, accept);
    // A signed-out GET redirects to the sign-in page.
    if (status === 401 && request[0] === "GET") expect(response.status).toBe(303);
    else expect([response.status, response.type]).toEqual([status, "text/html; charset=utf-8"]);
  });
});
