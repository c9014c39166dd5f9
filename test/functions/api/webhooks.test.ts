// @module-tag premerge

import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { deliverWebhooks } from "#functions/api/webhooks/call-hooks.handler.ts";
import { manageWebhooks } from "#functions/api/webhooks/manage-webhooks.handler.ts";
import { parseWebhookUrl } from "#functions/api/webhooks/webhooks.rules.ts";
import { manifest } from "#functions/manifest.ts";
import { WebhookPayload } from "#schemas/messaging/webhook.ts";
import { addSeconds, secondsBetween } from "#schemas/values/dates.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aViewer, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { loseRace } from "#test/support/refusals.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

type ReceivedCall = {
  readonly id: string;
  readonly signature: string;
  readonly signed: string;
  readonly call: WebhookPayload;
};

/** Starts a local webhook receiver that records calls and responds with a configurable status. */
const startReceiver = async () => {
  const received: ReceivedCall[] = [];
  let status = 204;
  const server = createServer((request, response) => {
    const parts: Buffer[] = [];
    request.on("data", (part: Buffer) => parts.push(part));
    request.on("end", () => {
      const [id = "", at = "", signature = ""] = ["id", "timestamp", "signature"].map((name) =>
        String(request.headers[`webhook-${name}`]),
      );
      const body = Buffer.concat(parts).toString("utf8");
      if (status === 204) {
        const call = WebhookPayload.parse(JSON.parse(body));
        received.push({ id, signature, signed: `${id}.${at}.${body}`, call });
      }
      response.writeHead(status, { location: "/elsewhere" }).end();
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}/calls`,
    received,
    respondWith: (next: number) => {
      status = next;
    },
    close: () => server.close(),
  };
};

let deps: StoredFixture;
let receiver: Awaited<ReturnType<typeof startReceiver>>;
let restore: () => void;
const administrator = aViewer("administrator");

beforeAll(async () => {
  deps = Object.assign(await storedFixture(), { publicUrl: "http://localhost:3000" });
  restore = deps.keep();
});
beforeEach(async () => {
  restore();
  receiver = await startReceiver();
  return () => receiver.close();
});
afterAll(() => deps.close());

const post = async (fields: Record<string, string>) =>
  manageWebhooks(deps, aSignedInRequest(administrator, { method: "POST", form: new URLSearchParams(fields) }));

/** Saves a nomination with events of the given kinds at time `at`. */
const saveEvents = async (id: string, at: string, kinds: readonly ("closed" | "file-accepted" | "submitted")[]) => {
  const after = { ...aDraft({ id }), updatedAt: at };
  const actor = { kind: "system" } as const;
  await deps.nominations.save({
    after,
    events: kinds.map((kind) => ({
      kind,
      at,
      actor,
      facts: kind === "closed" ? { ending: "rejected", reason: "Thiếu biên bản" } : {},
    })),
  });
};

describe("webhooks", () => {
  it("deliver signed events since registration, in order and once each", async () => {
    await saveEvents("n-00000000000000aa", "2022-10-10T02:59:00.000Z", ["submitted"]);
    expect((await post({ url: receiver.url })).headers).toEqual({
      location: "/registry/hooks?said=added",
    });
    await saveEvents("n-00000000000000bb", "2022-10-31T23:00:00.000Z", ["file-accepted", "submitted"]);
    await saveEvents("n-00000000000000cc", "2022-11-01T01:00:00.000Z", ["closed"]);
    deps.setNow("2022-11-01T01:04:00.000Z");
    expect(await deliverWebhooks(deps)).toEqual({ taken: 1, failing: 0 });
    deps.setNow("2022-11-01T01:05:00.000Z");
    expect(await deliverWebhooks(deps)).toEqual({ taken: 1, failing: 0 });
    expect(await deliverWebhooks(deps)).toEqual({ taken: 0, failing: 0 });

    expect(receiver.received.map(({ id, call }) => [id, call.type, call.data.ending])).toEqual([
      ["n-00000000000000bb-2", "nomination.submitted", undefined],
      ["n-00000000000000cc-1", "nomination.closed", "rejected"],
    ]);
    const [{ secret } = { secret: "" }] = await deps.webhooks.listActive();
    const key = Buffer.from(secret.replace("whsec_", ""), "base64");
    expect(key).toHaveLength(32);
    for (const { signature, signed } of receiver.received) {
      expect(signature).toBe(`v1,${createHmac("sha256", key).update(signed).digest("base64")}`);
      expect(signed).not.toContain("Thiếu biên bản");
    }
  });

  it.each([500, 302])("that respond with %i are retried until they accept", async (status) => {
    await post({ url: receiver.url });
    for (const [at, id] of ["n-00000000000000aa", "n-00000000000000bb"].entries()) {
      await saveEvents(id, `2022-10-10T03:0${at + 1}:00.000Z`, ["submitted"]);
    }
    receiver.respondWith(status);
    deps.setNow("2022-10-10T03:10:00.000Z");
    expect(await deliverWebhooks(deps)).toEqual({ taken: 0, failing: 1 });
    deps.setNow("2022-10-12T03:10:00.000Z");
    expect(await deliverWebhooks(deps)).toEqual({ taken: 0, failing: 1 });
    expect(await deps.webhooks.listActive()).toMatchObject([
      { failing: { since: "2022-10-10T03:10:00.000Z", why: `HTTP ${status}` } },
    ]);
    receiver.respondWith(204);
    expect(await deliverWebhooks(deps)).toEqual({ taken: 2, failing: 0 });
    expect(receiver.received.map(({ id }) => id)).toEqual(["n-00000000000000aa-1", "n-00000000000000bb-1"]);
    expect((await deps.webhooks.listActive())[0]?.failing).toBeUndefined();
  });

  it("that answer slowly get every event once, in runs that end before the function's timeout", async () => {
    await post({ url: receiver.url });
    const ids = Array.from({ length: 30 }, (_, index) => anId("n", index + 1));
    for (const id of ids) await saveEvents(id, "2022-10-10T03:01:00.000Z", ["submitted"]);
    deps.setNow("2022-10-10T03:10:00.000Z");
    const callWebhook: typeof deps.callWebhook = (...call) => {
      deps.setNow(addSeconds(deps.clock.now(), 4.5));
      return deps.callWebhook(...call);
    };

    const start = deps.clock.now();
    await deliverWebhooks({ ...deps, callWebhook });
    expect(secondsBetween(start, deps.clock.now())).toBeLessThan(manifest.CallHooks.timeout);

    await deliverWebhooks({ ...deps, callWebhook });
    expect(receiver.received.map(({ id }) => id)).toEqual(ids.map((id) => `${id}-1`));
  });

  it("do not block each other, and receive nothing after removal", async () => {
    const offline = await startReceiver();
    offline.close();
    await post({ url: offline.url });
    await post({ url: receiver.url });
    await saveEvents("n-00000000000000aa", "2022-10-10T03:01:00.000Z", ["submitted"]);
    deps.setNow("2022-10-10T03:10:00.000Z");
    expect(await deliverWebhooks(deps)).toEqual({ taken: 1, failing: 1 });
    for (const { id } of await deps.webhooks.listActive()) await post({ hook: id, act: "end" });
    expect(await deps.webhooks.listActive()).toEqual([]);
    expect(await deliverWebhooks(deps)).toEqual({ taken: 0, failing: 0 });
  });

  it("are removed with a button that first warns what will be lost", async () => {
    await post({ url: receiver.url });
    const page = parse(String((await manageWebhooks(deps, aSignedInRequest(aViewer("administrator")))).body));
    const end = page.querySelector('button[value="end"]')?.closest("details");
    expect(end?.querySelector("p")?.textContent).toContain("khóa mới");
  });

  it("are added once for a repeated or simultaneous request, and again after removal", async () => {
    const add = () => post({ url: receiver.url });
    const replies = [...(await Promise.all([add(), add()])), await add()];
    expect(replies.map(({ status }) => status)).toEqual([303, 303, 303]);
    const [first, ...others] = await deps.webhooks.listActive();
    expect(others).toEqual([]);
    await post({ hook: first!.id, act: "end" });
    await add();
    const secrets = (await deps.webhooks.listActive()).map(({ secret }) => secret);
    expect(secrets).toHaveLength(1);
    expect(secrets).not.toContain(first!.secret);
  });

  it("are reported as removed to the loser of a double click", async () => {
    await post({ url: receiver.url });
    const [{ id } = { id: "" }] = await deps.webhooks.listActive();
    const end = () => post({ hook: id, act: "end" });
    const { headers } = await loseRace(deps, [deps.webhooks, "save"], end, end);
    expect(headers).toEqual({ location: "/registry/hooks?said=ended" });
  });

  it("can be sent a test call, and report its failure", async () => {
    await post({ url: receiver.url });
    const [{ id } = { id: "" }] = await deps.webhooks.listActive();
    expect((await post({ hook: id, act: "test" })).headers).toEqual({
      location: "/registry/hooks?said=taken",
    });
    expect(receiver.received).toMatchObject([{ call: { type: "test" } }]);
    receiver.respondWith(404);
    expect((await post({ hook: id, act: "test" })).headers).toEqual({
      location: "/registry/hooks?said=not-taken&why=HTTP%20404",
    });
  });

  it.each([
    ["HTTP%20404", "phần mềm nhận tin trả lời lỗi 404"],
    ["ENOTFOUND", "không có tên miền này"],
    ["ECONNREFUSED", "không kết nối được"],
    ["DEPTH_ZERO_SELF_SIGNED_CERT", "chưa có chứng thư hợp lệ"],
    ["EPROTO", "chưa có chứng thư hợp lệ"],
    ["no%20answer", "không trả lời kịp"],
    ["<b>", "không kết nối được"],
  ])("explain a delivery failure to the administrator: %s", async (why, expectedText) => {
    const query = new URLSearchParams(`said=not-taken&why=${why}`);
    const page = String((await manageWebhooks(deps, aSignedInRequest(aViewer("administrator"), { query }))).body);
    expect(page).toContain(expectedText);
    expect(page).not.toContain("<b>");
  });

  it("require a public URL", async () => {
    const refused = await post({ url: "http://169.254.169.254/<b>" });
    expect(refused.status).toBe(422);
    expect(refused.body).toContain('value="http://169.254.169.254/&lt;b&gt;"');
  });
});

describe("webhook URL validation", () => {
  it.each([
    ["https://thidua.example.vn/nhan-tin?a=1", true],
    ["http://thidua.example.vn/", false],
    ["https://127.0.0.1/", false],
    ["https://[::1]/", false],
    ["https://2130706433/", false],
    ["https://localhost/", false],
    ["https://a:b@example.vn/", false],
    ["ftp://example.vn/", false],
    ["thidua.example.vn", false],
  ])("%s is accepted: %s", (url, accepted) => {
    expect(parseWebhookUrl(url, "https://suyton.example") !== undefined).toBe(accepted);
  });
});
