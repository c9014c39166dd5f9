// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import { createBrowser } from "#infra/scenarios/demo/browser.ts";
import { castByLink } from "#infra/scenarios/demo/steps/vote.ts";

it("the scripted client resubmits a form after a 503", async () => {
  const sent: string[] = [];
  const host = await startLoopbackServer((request, response) => {
    if (request.method === "POST") sent.push(request.url ?? "");
    const busy = request.method === "POST" && sent.length === 1;
    response
      .writeHead(busy ? 503 : 200, { "content-type": "text/html" })
      .end(`<main>${busy ? "later" : "taken"}<form method="post" action="/vote"></form></main>`);
    return Promise.resolve();
  });
  const voter = createBrowser(host.url);
  const taken = await voter.send(await voter.open("/"), () => true);
  expect([taken.status, taken.text, sent]).toEqual([200, "taken", ["/vote", "/vote"]]);
  await host.close();
});

async function serveInTurn(...replies: [status: number, html: string][]) {
  const server = await startLoopbackServer((_request, response) => {
    const [status, html] = replies.shift() ?? [503, ""];
    response.writeHead(status, { "content-type": "text/html", "retry-after": "0" }).end(html);
    return Promise.resolve();
  });
  onTestFinished(server.close);
  return server.url;
}

it("the scripted client repeats a GET after a 503, but not after a 500 or for ever", async () => {
  const browser = createBrowser(await serveInTurn([503, ""], [200, "here"], [500, ""]));
  expect((await browser.open("/")).text).toBe("here");
  await expect(browser.open("/")).rejects.toThrow("status 500");
  await expect(browser.open("/")).rejects.toThrow("status 503");
});

it("the scripted voter accepts only “already voted” for a ballot that it sent again", async () => {
  const form = '<form method="post"><button value="review"></button></form>';
  const castAndMeet = async (status: number, html: string) =>
    castByLink(await serveInTurn([200, form], [200, form], [503, ""], [status, html]), "/ballot/link", () => "agree");
  expect(await castAndMeet(200, '<strong class="receipt">ABCD EFGH JKLM 2345</strong>')).toBe("ABCDEFGHJKLM2345");
  await expect(castAndMeet(409, "<title>Phiên đã đóng</title>")).rejects.toThrow("Casting the ballot");
});
