// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { allRoutes, routeOf } from "#test/explorer/world/routes.ts";
import { approveNominee, externalEnv, todayOn } from "#test/journeys/decisions/office.ts";
import { findEveryPage, openPage } from "#test/journeys/support/find-every-page.ts";
import { seedOtherPages } from "#test/journeys/support/page-reads-records.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { enterWrittenOpinion } from "#test/journeys/votes/absent-members.ts";
import { accepted, cases } from "#test/rehearsal/cases.ts";
import type { Visit } from "#test/rehearsal/explore.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { launchBrowser } from "./support/browser.ts";
import { findPageProblems, preloadPageChecks } from "./support/find-page-problems.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";
import { productPages } from "./support/product-pages.ts";
import { startSeasonCopy } from "./support/season-copy.ts";
import type { BrowserSeason } from "./support/seed-browser-season.ts";
import { signInAs } from "./support/sign-in-as.ts";

/** Routes that answer with a file or with JSON. */
const notHtml = /\.(pdf|xlsx|docx)$|\/(\{file\}|scan|healthz)$|^\/(api|assets)\//u;

const exceptions = [
  // chair-page.test.ts checks it on a tie, which this season lacks.
  "/chair/{link}",
];

const checkedRoutes = new Set<string>();
const checkedMarkup = new Set<string>();
let host: SeasonHost;
let stage: BrowserSeason;
let browser: Browser;
let page: Page;
beforeAll(async () => {
  [{ host, stage }, browser] = await Promise.all([startSeasonCopy({ env: externalEnv }), launchBrowser()]);
  ({ page } = await openBrowserPage(browser, host.url));
  await preloadPageChecks(page);
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

const routeAt = (address: string): string => routeOf(new URL(address, host.url).pathname);

/** A redirect counts for the page to which it leads. */
async function checkPage({ path, as }: Visit): Promise<void> {
  await page.context().clearCookies();
  if (as !== undefined) await signInAs(page.context(), host.url, as);
  expect.soft((await page.goto(path))?.status(), path).toBe(200);
  expect.soft(await findPageProblems(page, checkedMarkup), path).toEqual([]);
  checkedRoutes.add(routeAt(page.url()));
}

/** Checks each state of the office's pages. */
async function checkOfficePages(): Promise<void> {
  const office = await approveNominee(host, "Rơ Mah Ký");
  const entry = { number: "1244", date: todayOn(host) };
  const issuePage = { path: `${office.path}/issue`, as: demoUsers.desk };
  await checkPage(issuePage);
  accepted(await office.draw(entry));
  const unsigned = await office.download();
  await office.upload(await signAsProvince(unsigned));
  await checkPage(issuePage);
  accepted(await office.send(entry));
  await checkPage({ path: `${office.path}/confirm`, as: demoUsers.administrator });
  accepted(await office.confirm(demoUsers.administrator, entry));
  await office.upload(await signAsProvince(unsigned, { name: "Nguyễn Văn Ký" }), "replace");
  accepted(await office.sendReplacement("Đã lưu nhầm tệp"));
  await checkPage({ path: `${office.path}/replace`, as: demoUsers.desk });
  await checkPage({ path: `${office.path}/confirm`, as: demoUsers.administrator });
}

/** Enters a member's written opinion, and returns the page on which that member reads it. */
async function seedOwnOpinion(): Promise<Visit> {
  const { voters, desk } = demoUsers;
  const member = { id: "p-phieu-dak-lak", email: voters["Đắk Lắk"] };
  const session = { id: stage.sessions.open, title: "Cụm thi đua 5 tỉnh Tây Nguyên" };
  await enterWrittenOpinion(host.url, { desk: voters["Gia Lai"], other: desk }, member, session, () => "agree");
  return { path: `${await waitForEmailedLink(host.url, member.email, "ballot", session.title)}/opinion` };
}

it("opens every HTML route in a browser, and finds no accessibility or layout problem", async () => {
  const listed = productPages(stage).filter(({ act }) => !act);
  // `inspectPages` checks these.
  for (const visit of listed) checkedRoutes.add(routeAt((await openPage(host.url, visit)).url));
  await cases["propose a regulation"]!(stage);
  const others = [...(await seedOtherPages(host)), await seedOwnOpinion()];
  const { visits } = await findEveryPage(host.url, [...listed, ...others]);
  await checkOfficePages();
  const htmlRoutes = allRoutes.flatMap(({ method, path }) => (method === "GET" && !notHtml.test(path) ? [path] : []));
  const listUnchecked = () => htmlRoutes.filter((route) => !checkedRoutes.has(route));
  for (const visit of visits) if (listUnchecked().includes(routeAt(visit.path))) await checkPage(visit);
  expect(listUnchecked().toSorted()).toEqual(exceptions);
});
