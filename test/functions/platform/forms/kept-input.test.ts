import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { StaleWrite, TooLarge, Unavailable } from "#functions/platform/pure/errors.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { verifyCsrfToken } from "#functions/serving/middleware/csrf.ts";
import { page } from "#functions/serving/page.ts";
import { aRequest, aViewer } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { anHttpEvent, lambdaContext } from "../an-http-event.ts";
import { usePageTable } from "../page-table.ts";

usePageTable();

beforeAll(() => {
  vi.stubEnv("PUBLIC_URL", "http://localhost");
});
afterAll(() => {
  vi.unstubAllEnvs();
});

const link = "t".repeat(43);
const fields = {
  nonce: createCsrfToken(link),
  answer: "reject",
  reason: "Thiếu <b>biên bản</b>",
  draftId: "a-b",
};

const post = async (handler: ReturnType<typeof page>, headers: Record<string, string> = {}) => {
  const event = anHttpEvent("POST", "/form", {
    headers: { "content-type": "application/x-www-form-urlencoded", ...headers },
    body: new URLSearchParams(fields).toString(),
    pathParameters: { link },
  });
  const { statusCode: status = 0, body = "", cookies } = await handler(event, lambdaContext);
  const shown = parsePage({ status, body });
  const hidden = shown.forms.flatMap((form) => form.querySelectorAll("[type=hidden]"));
  return {
    ...shown,
    cookies,
    sent: Object.fromEntries(hidden.map(({ attributes }) => [attributes["name"] ?? "", attributes["value"]])),
  };
};

const failing = (error: Error) => page({ name: "fail", for: "link", run: () => Promise.reject(error) });

describe("a submission that was not recorded", () => {
  it("can be sent again unchanged after a 503, and its draft stays", async () => {
    const result = await post(failing(new Unavailable("busy")));
    expect([result.status, result.buttons, result.sent, result.cookies]).toEqual([503, ["Gửi lại"], fields, []]);
    expect(result.text).toContain(fields.reason);
  });

  it("is shown for shortening when it is too large to store", async () => {
    const result = await post(failing(new TooLarge("over 400 KB")));
    expect([result.status, result.buttons]).toEqual([413, []]);
    expect(result.text).toContain("rút ngắn");
    expect(result.text).toContain(fields.reason);
  });

  it("is shown for copying when sending it again would not help", async () => {
    const result = await post(failing(new StaleWrite("taken")));
    expect([result.status, result.buttons]).toEqual([409, []]);
    expect(result.text).toContain(fields.reason);
  });

  const signedIn = page({
    name: "guarded",
    for: "anyone-signed-in",
    run: () => Promise.resolve(seeOther("/")),
  });

  it("is carried by the sign-in form after the session has ended", async () => {
    const result = await post(signedIn, { origin: "null", "sec-fetch-site": "same-origin" });
    expect(result.status).toBe(401);
    expect(result.sent).toMatchObject({ keptAction: "/form", "kept:reason": fields.reason });
  });

  it.each([
    { "sec-fetch-site": "cross-site" },
    { "sec-fetch-site": "same-site" },
    { origin: "null" },
    { origin: "https://other.example" },
  ])("is not kept if it may come from another site: %j", async (headers) => {
    expect((await post(signedIn, headers)).html).not.toContain("biên bản");
  });
});

it("confirms a draft on success, and hides its id from the handler", async () => {
  const result = await post(
    page({
      name: "save",
      for: "link",
      run: ({ form }) => Promise.resolve(form.has("draftId") ? { status: 400, body: "" } : seeOther("/")),
    }),
  );
  expect([result.status, result.cookies]).toEqual([303, ["draft-sent=a-b; Max-Age=86400; Path=/; SameSite=Lax"]]);
});

it("keeps the text fields of a multipart form after the session has ended or a failure", async () => {
  const data = new FormData();
  data.append("reason", fields.reason);
  data.append("file", new Blob(["a,b"]), "danh-sach.csv");
  const encoded = new Response(data);
  const event = anHttpEvent("POST", "/form", {
    headers: {
      "content-type": encoded.headers.get("content-type")!,
      "sec-fetch-site": "same-origin",
    },
    body: Buffer.from(await encoded.arrayBuffer()).toString("latin1"),
  });
  const options = {
    name: "upload",
    files: true,
    run: () => Promise.reject(new Unavailable("busy")),
  } as const;
  for (const [handler, status] of [
    [page({ ...options, for: "anyone-signed-in" }), 401],
    [page({ ...options, for: "everyone" }), 503],
  ] as const) {
    const { statusCode, body = "" } = await handler({ ...event }, lambdaContext);
    const { forms, text } = parsePage({ status, body });
    const carried = forms[0]?.querySelector("[name$=reason]")?.getAttribute("value");
    expect([statusCode, carried]).toEqual([status, fields.reason]);
    expect(text).toContain(fields.reason);
  }
});

it("offers a form from an earlier session for sending again, with the new session's token", async () => {
  const request = aRequest({ method: "POST", path: "/form", form: new URLSearchParams(fields) });
  const event = { ...anHttpEvent("POST", "/form"), parsed: request, viewer: aViewer("desk") };
  const reply = await verifyCsrfToken(() => "new session").before!({ event } as never);
  const shown = parsePage(reply as Reply);
  expect([shown.status, shown.hidden("reason")]).toEqual([403, fields.reason]);
  expect(shown.hidden("nonce")).not.toBe(fields.nonce);
});
