// @module-tag long

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { deskMessages } from "#functions/desk/board/desk.messages.ts";
import { startHost } from "#infra/local/host/host.ts";
import { type BrowserPage, signedInBrowser, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { startSeasonCopy } from "#test/browser/support/season-copy.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";

let copy: Awaited<ReturnType<typeof startSeasonCopy>>;
beforeAll(async () => {
  copy = await startSeasonCopy();
});
afterAll(() => copy.host[Symbol.asyncDispose]());

const signIn = (email: string) => signedInBrowser(copy.host.url, email);
const queryOf = (url: string) => Object.fromEntries(new URL(url).searchParams);
const postsTo = (path: string) => (form: { readonly action: string }) => new URL(form.action).pathname === path;

/** The last link to a path. The header's come first, and have no filter. */
function findLink({ links, title }: BrowserPage, path: RegExp): string {
  const link = links.findLast(({ href }) => path.test(new URL(href).pathname));
  if (!link) throw new Error(`“${title}” has no link to ${path}`);
  return link.href;
}

describe("the way back to a list", () => {
  const follow = (browser: SimulatedBrowser, page: BrowserPage, path: RegExp) => browser.open(findLink(page, path));

  it("keeps the province and the search text, also after a unit was saved", async () => {
    const desk = await signIn(demoUsers.desk);
    const filter = { province: "Gia Lai", q: "Nam Yang" };
    const list = await desk.open(`/registry/organisations?${new URLSearchParams(filter).toString()}`);
    const unit = await follow(desk, list, /^\/registry\/organisations\/htx-nam-yang$/u);
    const saved = await desk.send(unit, postsTo("/registry/organisations/htx-nam-yang"), {
      place: "xã Mới",
      reason: "Đổi tên xã.",
    });
    expect(queryOf(saved.url)).toHaveProperty("said", "kept");
    for (const page of [unit, saved]) expect(queryOf(findLink(page, /^\/registry\/organisations$/u))).toEqual(filter);
  });

  it("keeps the board's filter after a holder's queue and after an act on it", async () => {
    const desk = await signIn(demoUsers.desk);
    const filter = { stage: "province-review", province: "Gia Lai" };
    const board = await desk.open(`/desk?${new URLSearchParams(filter).toString()}`);
    const queue = await desk.open(board.links.find(({ href }) => new URL(href).searchParams.has("holder"))!.href);
    expect(queryOf(queue.links.find(({ text }) => text === deskMessages.vi.holders.back)!.href)).toEqual(filter);
    const several = await follow(desk, queue, /^\/desk\/several$/u);
    expect(queryOf(findLink(several, /^\/desk$/u))).toMatchObject(filter);
    const after = await desk.send(several, postsTo("/desk/several"), { act: "remind" });
    expect(queryOf(after.url)).toMatchObject({ ...filter, said: "several" });
  });
});

it("confirms the hand-over by which the first administrator loses her access", async () => {
  await using folder = await createTempFolder();
  await using cleanup = new AsyncDisposableStack();
  const host = await startHost({ dataDir: folder.path, port: 0, env: {} });
  cleanup.defer(host.close);
  await loadBaseRegistry(host);
  await appointAdministrator(host, "dau-tien@lmhtxvn.example");
  const first = await signedInBrowser(host.url, "dau-tien@lmhtxvn.example");
  const path = "/registry/roles/lien-minh-htx-viet-nam/administrator";
  const successor = { name: "Lê Văn Kế", email: "ke@lmhtxvn.example", reason: "Chuyển công tác." };
  const after = await first.send(await first.open(path), postsTo(path), successor);
  expect([after.status, after.text]).toEqual([200, expect.stringContaining("vừa làm đã được ghi")]);
  expect((await first.open("/registry")).status).toBe(403);
});
