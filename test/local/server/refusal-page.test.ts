import { IncomingMessage } from "node:http";
import { Socket } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { assetPaths } from "#functions/platform/assets/paths.ts";
import { busyReply } from "#infra/local/host/gateway/busy-reply.ts";
import { openPublicServer } from "#infra/local/host/gateway/public-server.ts";

function renderRefusal(method: string, outcome: Parameters<typeof busyReply>[2]) {
  const request = Object.assign(new IncomingMessage(new Socket()), { method });
  request.headers = { accept: "text/html" };
  return busyReply(request, undefined, outcome).body;
}

it.each(["GET", "POST"])("does not call a server a trial when it refuses a %s", (method) => {
  const body = renderRefusal(method, "disk full");
  expect(body).toContain("<h1>");
  expect(body).not.toContain("máy chạy thử");
});

it("serves the fonts of the starting page while it starts, and no other asset", async () => {
  const server = await openPublicServer(0, () => undefined);
  onTestFinished(server.close);
  const page = await (await fetch(server.url, { headers: { accept: "text/html" } })).text();
  const paths = [...page.matchAll(/url\("(.+?)"\)/gu)].map(([, path]) => path);
  expect(paths).toHaveLength(4);
  for (const path of paths) {
    const font = await fetch(`${server.url}${path}`);
    expect([font.status, font.headers.get("content-type")]).toEqual([200, "font/woff2"]);
    expect(await font.text()).toMatch(/^wOF2/u);
  }
  for (const path of [assetPaths.stylesheet, "/assets/unknown.woff2"])
    expect((await fetch(`${server.url}${path}`)).status).toBe(503);
});

it("loads no font for the page of a busy host", () => {
  expect(renderRefusal("POST", "refused")).not.toContain("url(");
});

it("tells only the sender of a form that nothing was recorded during a start", () => {
  expect(renderRefusal("GET", "starting")).not.toContain("Nothing was recorded");
  expect(renderRefusal("POST", "starting")).toContain("Nothing was recorded");
});
