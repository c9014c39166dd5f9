// @module-tag long

import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createBufferBudget } from "#infra/local/host/gateway/buffer-budget.ts";
import { openPublicServer } from "#infra/local/host/gateway/public-server.ts";
import type { Host } from "#infra/local/host/host.ts";
import { openLogFile } from "#infra/local/host/monitoring/log-file.ts";
import { startGatedHost } from "./gated-host.ts";
import { createTempFolder, startTestHost } from "./test-host.ts";

const statusOf = async (url: string, init?: RequestInit) => {
  const response = await fetch(url, init);
  await response.arrayBuffer();
  return response.status;
};
const figure = (host: Host, name: string) => host.figures().find((one) => one.name === name);
const post = (bytes: number) => ({ method: "POST", body: "x".repeat(bytes) });
const form = new URLSearchParams({ note: '"><script>đ' });
const keptField = '<input type="hidden" name="note" value="&quot;&gt;&lt;script&gt;đ">';

describe("a burst on one function", () => {
  it("is queued if it has 300 requests, and other pages are served meanwhile", async () => {
    await using host = await startGatedHost();
    const burst = Array.from({ length: 300 }, () => statusOf(host.gatedUrl, post(2_000)));
    await host.untilRunning(12);
    expect(await statusOf(`${host.url}/healthz`)).toBe(200);
    expect(host.running()).toBe(12);
    host.open();
    expect(new Set(await Promise.all(burst))).toEqual(new Set([200]));
    expect(figure(host, "Throttles")).toMatchObject({ value: 0, state: "OK" });
  });

  it("is refused beyond the queue without waiting, and the health check and alarms say so", async () => {
    await using host = await startGatedHost({ waitingPerFunction: 3 });
    const burst = Array.from({ length: 12 + 3 + 1 }, () => statusOf(host.gatedUrl));
    expect(await Promise.race(burst)).toBe(503);
    const health = await fetch(`${host.url}/healthz`);
    expect([health.status, await health.json()]).toEqual([503, { status: "overloaded" }]);
    expect(figure(host, "Throttles")).toMatchObject({ value: 1, state: "ALARM" });
    expect(figure(host, "ServerErrors")).toMatchObject({ state: "ALARM" });
    expect(await statusOf(`${host.url}/echo/1`)).toBe(200);

    host.open();
    expect((await Promise.all(burst)).filter((status) => status === 200)).toHaveLength(15);
    await host.clock.advance(5_000);
    expect(await statusOf(`${host.url}/healthz`)).toBe(200);
  });

  it("is refused after the longest wait, and gives its places back", async () => {
    await using host = await startGatedHost({ running: 1, waiting: 1, maxWaitMs: 1 });
    const free = await host.occupy();
    expect(await statusOf(host.gatedUrl)).toBe(503);
    await free();
    expect(await statusOf(host.gatedUrl)).toBe(200);
  });
});

describe("a full host", () => {
  let host: Awaited<ReturnType<typeof startGatedHost>>;
  let free: () => Promise<void>;
  beforeAll(async () => {
    host = await startGatedHost({ running: 1, waiting: 0 });
    free = await host.occupy();
  });
  afterAll(async () => {
    await free();
    await host[Symbol.asyncDispose]();
  });
  const refusal = async (init: RequestInit) => {
    const response = await fetch(`${host.url}/echo/1`, { method: "POST", body: form, ...init });
    expect([response.status, response.headers.get("retry-after")]).toEqual([503, "5"]);
    return response.text();
  };

  it.each([{}, { "sec-fetch-site": "same-origin" }, { origin: "null", cookie: "session=1" }])(
    "keeps our own form as text: %j",
    async (headers) => {
      expect(await refusal({ headers })).toContain(keptField);
    },
  );

  it.each([
    ["another site's form", { headers: { "sec-fetch-site": "cross-site" } }],
    ["another origin's form", { headers: { origin: "https://other.example" } }],
    ["a form of unknown origin", { headers: { origin: "null" } }],
    ["a form with a file", { body: new FormData() }],
    ["a form of 50,000 fields", { body: new URLSearchParams("a&".repeat(50_000)) }],
  ])("advises to reload instead of offering %s", async (_what, init) => {
    const page = await refusal(init);
    expect(page).toContain("tải lại trang");
    expect(page).not.toContain("<form");
  });

  it("gives problem details to an API client", async () => {
    const text = await refusal({ headers: { accept: "application/json" } });
    expect(JSON.parse(text)).toMatchObject({ status: 503 });
  });

  it("still shows its figures, but not its mailbox", async () => {
    expect(await statusOf(`${host.url}/_local`)).toBe(200);
    expect(await statusOf(`${host.url}/_local/metrics`)).toBe(200);
    expect(await statusOf(`${host.url}/_local/mail`)).toBe(503);
  });
});

describe("memory", () => {
  it("for bodies is bounded, with room left for small forms", async () => {
    await using host = await startGatedHost({ requestBytes: 900_000 });
    const free = await host.occupy(post(500_000));
    expect(await statusOf(`${host.url}/echo/1`, post(200_000))).toBe(503);
    expect(await statusOf(`${host.url}/echo/1`, post(90_000))).toBe(200);
    await free();
    expect(await statusOf(`${host.url}/echo/1`, post(500_000))).toBe(200);
  });

  it("is counted for each chunk, and given back once", () => {
    const budget = createBufferBudget({ requestBytes: 1_000 });
    {
      using trickle = budget.reserveBody();
      expect([1, 1, 1, 1, 1].map(trickle.add)).toEqual([true, true, true, true, false]);
    }
    expect([801, 800].map((bytes) => budget.reserveBody().add(bytes))).toEqual([false, true]);
  });

  it("is copied for one large body at a time", async () => {
    await using host = await startGatedHost({ maxWaitMs: 1 });
    const free = await host.occupy(post(200_000));
    expect(await statusOf(`${host.url}/echo/1`, post(200_000))).toBe(503);
    await free();
  });

  it("for unread responses is bounded, and given back when the client leaves", async () => {
    await using host = await startGatedHost({ unsentBytes: 1_000_000 });
    const socket = connect(Number(new URL(host.url).port), "127.0.0.1");
    // More than the kernel buffers.
    socket.write("GET /large HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(6));
    await once(socket, "readable");
    await host.settled();
    expect(await statusOf(`${host.url}/echo/1`)).toBe(503);
    socket.destroy();
    await expect.poll(() => statusOf(`${host.url}/echo/1`)).toBe(200);
  });

  it.each([
    ["WaitInStep", 12],
    ["WaitInLargeStep", 2],
  ])("for a backlog of %s is that of %i calls, and none is lost", async (name, slots) => {
    await using host = await startGatedHost();
    const event = { queryStringParameters: { gate: host.gateUrl } };
    const backlog = Array.from({ length: 100 }, () => host.invoke(name, event));
    await host.untilRunning(slots);
    expect(await statusOf(`${host.url}/healthz`)).toBe(200);
    expect(host.running()).toBe(slots);
    host.open();
    expect(new Set(await Promise.all(backlog))).toEqual(new Set(["passed"]));
  });
});

it("keeps the form of a function that timed out, without claiming that nothing was recorded", async () => {
  await using host = await startGatedHost();
  const response = await fetch(`${host.url}/brief?gate=${host.gateUrl}`, {
    method: "POST",
    body: form,
  });
  const page = await response.text();
  expect([response.status, response.headers.get("retry-after")]).toEqual([503, "5"]);
  expect(page).toContain(keptField);
  expect(page).toContain("may or may not have been recorded");
});

it("keeps a form that is posted while the host starts", async () => {
  const server = await openPublicServer(0, () => undefined);
  const response = await fetch(server.url, { method: "POST", body: form });
  const page = await response.text();
  await server.close();
  expect([response.status, response.headers.get("retry-after")]).toEqual([503, "5"]);
  expect(page).toContain(keptField);
  expect(response.headers.get("refresh")).toBeNull();
});

it.each([
  ["text/html", "2", "Suy Tôn is starting."],
  ["application/json", null, "Suy Tôn đang khởi động"],
])("says that it is starting to a GET for %s", async (accept, refresh, text) => {
  const server = await openPublicServer(0, () => undefined);
  const response = await fetch(server.url, { headers: { accept } });
  const body = await response.text();
  await server.close();
  expect([response.status, response.headers.get("refresh")]).toEqual([503, refresh]);
  expect(body).toContain(text);
});

it("raises the alarm `Errors` after a host has died, and not after a shutdown", async () => {
  await using folder = await createTempFolder();
  const errorsAtStart = async () => {
    await using host = await startTestHost({ dataDir: folder.path });
    return figure(host, "Errors")?.state;
  };
  writeFileSync(join(folder.path, "host.txt"), "process 1");
  expect([await errorsAtStart(), await errorsAtStart()]).toEqual(["ALARM", "OK"]);
});

it("writes no log line after closing, when the folder may be gone", async () => {
  const errors: unknown[] = [];
  const folder = await createTempFolder();
  const path = join(folder.path, "logs/requests.jsonl");
  const log = openLogFile(path, (error) => errors.push(error));
  log.write({ line: 1 });
  log.close();
  expect(readFileSync(path, "utf8")).toBe('{"line":1}\n');
  await folder[Symbol.asyncDispose]();
  log.write({ line: 2 });
  log.flush();
  expect([errors, existsSync(path)]).toEqual([[], false]);
});
