// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { createBrowser, postsTo, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { actors } from "#infra/scenarios/tour/progress.ts";
import { draftTourDossier, readSamplePaper, sampleSlot } from "#infra/scenarios/tour/tour-dossier.ts";
import { createRun } from "#infra/scenarios/tour/tour-run.ts";
import { forwardPort } from "#test/support/forward-port.ts";
import { extractCsrfToken, fetchSessionCookie, rawRequest } from "./support/http-helpers.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

let host: SeasonHost;
let forwarded: Awaited<ReturnType<typeof forwardPort>>;
beforeAll(async () => {
  host = await startSeasonHost();
  forwarded = await forwardPort(host.url);
});
afterAll(async () => {
  await forwarded[Symbol.asyncDispose]();
  await host[Symbol.asyncDispose]();
});

it("takes an upload without script, and opens a paper, at the forwarded address", async () => {
  const run = createRun("0".repeat(32));
  await draftTourDossier(host, run);
  const officer = await signedInBrowser(forwarded.url, actors.submit);
  const page = await officer.open(`/nominations/${run.nominationId}/files`);

  const form = page.forms.find(({ fields }) => fields.get("key")?.includes(`/${sampleSlot}/`))!;
  expect(new URL(form.action).origin).toBe(forwarded.url);
  const returned = await officer.upload(form, readSamplePaper());
  expect(returned.url).toContain(`${forwarded.url}/nominations/${run.nominationId}`);

  const link = page.links.find(({ href }) => /\/files\/f-/u.test(href))!;
  const paper = await officer.open(link.href);
  expect([paper.status, new URL(paper.url).origin]).toEqual([200, forwarded.url]);
});

it("accepts a form from the forwarded origin, and from no other loopback origin", async () => {
  const cookie = await fetchSessionCookie(forwarded.url, demoUsers.desk);
  const nonce = extractCsrfToken(await rawRequest(`${forwarded.url}/`, { headers: { cookie } }));
  const body = new URLSearchParams({ nonce });
  const signOutFrom = (origin: string) =>
    rawRequest(`${forwarded.url}/sign-out`, { method: "POST", body, headers: { cookie, origin } });
  expect((await signOutFrom("http://127.0.0.1:1")).status).toBe(403);
  expect((await signOutFrom(forwarded.url)).status).toBe(303);
});

it("leads from the mailbox to the forwarded address, and keeps the printed one in JSON", async () => {
  const visitor = createBrowser(forwarded.url);
  await visitor.send(await visitor.open("/sign-in"), postsTo("/sign-in"), { email: demoUsers.chairman });
  await host.settled();
  const headers = { accept: "application/json" };
  const list = await rawRequest(`${forwarded.url}/_local/mail?to=${demoUsers.chairman}`, { headers });
  const [mail] = JSON.parse(list.text) as { id: string; text: string }[];
  expect(mail!.text).toContain(`${host.url}/`);

  const { html } = await visitor.open(`/_local/mail/${mail!.id}`);
  expect(html).toContain(`href=&quot;${forwarded.url}/`);
  expect(html).not.toMatch(new RegExp(`href=("|&quot;)${host.url}`, "u"));
});

it.each([
  ["/desk?holder=desk", "/desk?holder=desk"],
  ["//other.example/desk", "/"],
])("returns from the choice of a person for %s to %s", async (asked, reached) => {
  const visitor = createBrowser(forwarded.url);
  const signIn = await visitor.open(`/sign-in?to=${encodeURIComponent(asked)}`);
  const people = await visitor.open(signIn.links.findLast(({ href }) => href.includes("/_local/sign-in"))!.href);
  const { url } = await visitor.send(people, postsTo("/_local/sign-in"), { email: demoUsers.desk });
  expect(url).toBe(`${forwarded.url}${reached}`);
});
