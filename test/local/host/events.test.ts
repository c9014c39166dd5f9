// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import type { Mail } from "#infra/local/emulators/mail/mailbox.ts";
import { createBrowser } from "#infra/scenarios/demo/browser.ts";
import { startTestHost } from "./test-host.ts";

let host: Awaited<ReturnType<typeof startTestHost>>;
beforeAll(async () => {
  host = await startTestHost();
});
afterAll(() => host[Symbol.asyncDispose]());

const expectRecordedEvent = () =>
  expect.poll(async () => JSON.parse(String(await host.invoke("ReadOne", { act: "read" }))) as unknown);
const get = (path: string, accept: string) => fetch(host.url + path, { headers: { accept } });

it("invokes the upload handler for files under incoming/ only", async () => {
  await host.invoke("StoreFile", { key: "incoming/one.pdf" });
  const seen = { bucket: "suy-ton-dossiers", key: "incoming/one.pdf", size: 8 };
  await expectRecordedEvent().toEqual({ ...seen, versionId: expect.any(String) as string });
  await host.invoke("StoreFile", { key: "dossiers/two.pdf" });
  await host.invoke("StoreFile", { key: "incoming/three.pdf" });
  await expectRecordedEvent().toMatchObject({ key: "incoming/three.pdf" });
});

it("invokes the bounce handler for a bounced email", async () => {
  await host.invoke("SendMail", { to: "bounce@kontum.example" });
  await expectRecordedEvent().toMatchObject({ recipient: "bounce@kontum.example" });
});

it("serves the mailbox as a page, as JSON newest first, and per email", async () => {
  await host.invoke("SendMail", { to: "one@kontum.example" });
  await host.clock.advance(60_000);
  await host.invoke("SendMail", { to: "two@kontum.example" });

  const mails = (await (await get("/_local/mail", "application/json")).json()) as readonly Mail[];
  expect(mails.map(({ to }) => to)).toEqual(["two@kontum.example", "one@kontum.example"]);
  const [newest] = mails;
  expect(newest).toMatchObject({ subject: "Cần ý kiến trước 16/10", text: "Kính gửi Ông/Bà" });
  expect(Math.abs(Date.parse(newest!.at) - host.clock.now())).toBeLessThan(60_000);

  const page = await get("/_local/mail", "text/html,*/*");
  expect(page.headers.get("content-type")).toContain("text/html");
  expect(await page.text()).toContain("Cần ý kiến trước 16/10");
  const alone = await get(`/_local/mail/${newest!.id}`, "text/html");
  expect(await alone.text()).toContain("two@kontum.example");
  expect((await get("/_local/mail/none", "text/html")).status).toBe(404);
});

it("shows 25 emails on a page, and keeps the filter on the way to older ones and past the clock's button", async () => {
  const to = "many@kontum.example";
  for (let sent = 0; sent < 26; sent++) await host.invoke("SendMail", { to });
  const reader = createBrowser(host.url);
  const countRows = ({ html }: { html: string }) => html.match(/<a class="row"/gu)?.length;

  const first = await reader.open(`/_local/mail?to=${to}`);
  const older = await reader.open(first.links.find(({ href }) => href.includes("before=")).href);
  expect([countRows(first), countRows(older)]).toEqual([25, 1]);

  // The second press names a moment that has passed.
  for (const press of ["first", "second"]) {
    const morning = /name="to" value="(\d{4}-[^"]+)"/u.exec(first.html)[1];
    const moved = await reader.send(first, ({ method, action }) => method === "POST" && action.includes("/clock"), {
      to: morning,
    });
    expect(moved.html, press).toContain('value="many@kontum.example"');
    expect(host.clock.now()).toBeGreaterThanOrEqual(Date.parse(morning));
  }
});

it("pages through the mailbox with `skip` and with `before`", async () => {
  for (const name of ["one", "two", "three"]) await host.invoke("SendMail", { to: `${name}@kontum.example` });
  const listIds = async (query: string) =>
    ((await (await get(`/_local/mail?${query}`, "application/json")).json()) as readonly Mail[]).map(({ id }) => id);

  const [first, ...others] = await listIds("limit=3");
  expect(others).toHaveLength(2);
  expect(await listIds("skip=1&limit=2")).toEqual(others);
  expect(await listIds(`before=${first}&limit=2`)).toEqual(others);
  expect(await listIds("skip=100000")).toEqual([]);
});

it.each([
  ["years behind real time", Date.UTC(2022, 9, 3)],
  ["years ahead of it", Date.UTC(2031, 9, 3)],
])("signs and expires presigned URLs by the virtual clock, %s", async (_when, clockStart) => {
  await using other = await startTestHost({ clockStart });
  // Twice, because the SDK adjusts for clock skew after a response.
  const first = String(await other.invoke("ShareFile", { key: "dossiers/one.pdf" }));
  const second = String(await other.invoke("ShareFile", { key: "dossiers/one.pdf" }));
  expect([(await fetch(first)).status, (await fetch(second)).status]).toEqual([200, 200]);
  await other.clock.advance(11 * 60_000);
  expect([(await fetch(first)).status, (await fetch(second)).status]).toEqual([403, 403]);
});
