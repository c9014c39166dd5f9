import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as mupdf from "mupdf";
import type { Browser, Page } from "playwright-core";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { seedSeasonInProgress } from "#infra/scenarios/demo/seed.ts";
import { waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";
import { castByLink } from "#infra/scenarios/demo/steps/vote.ts";
import { nationalUsers } from "#infra/scenarios/season/clusters.ts";
import { createTour } from "#infra/scenarios/tour/tour.ts";
import { createSubmittedNomination } from "#test/journeys/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/season-host.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { launchBrowser } from "./browser.ts";
import { openBrowserPage } from "./open-browser-page.ts";
import { playMidCourse } from "./play-mid-course.ts";

const folder = join(import.meta.dirname, "../../.readme");

const phone = { viewport: { width: 360, height: 720 }, deviceScaleFactor: 2 };
const desktop = { viewport: { width: 1280, height: 860 }, deviceScaleFactor: 1 };

/** A dossier that nothing holds up, as its officer and its reviewer see it, and an issued decision. */
async function takeDossierPictures(host: SeasonHost) {
  const { url } = host;
  await seedSeasonInProgress(createScenarioContext(url));
  const { id, name, officer } = await createSubmittedNomination(host, {
    person: "Rơ Châm Hoa Mẫu",
    season: "bang-khen-2022",
    merit: "Đưa hồ tiêu hữu cơ của 80 hộ thành viên ra thị trường châu Âu",
  });
  const review = await waitForReviewPath(url, demoUsers.reviewerIn["Gia Lai"], name);
  await using browser = await launchBrowser();
  await savePhoneScreenshot(browser, url, { name: "nomination", path: `/nominations/${id}`, as: officer });
  await savePhoneScreenshot(browser, url, { name: "review", path: review });
  await savePdfScreenshot(browser, url, "decision", "/verify/1/2022/decision.pdf");
}

type PhoneScreenshot = {
  readonly name: string;
  readonly path: string;
  readonly as?: string;
  readonly scrollTo?: string;
};

async function savePhoneScreenshot(browser: Browser, home: string, { name, path, as, scrollTo }: PhoneScreenshot) {
  await using visit = await openBrowserPage(browser, home, { ...phone, as });
  await visit.page.goto(path, { waitUntil: "networkidle" });
  if (scrollTo !== undefined)
    await visit.page.evaluate(`document.querySelector("${scrollTo}").scrollIntoView(); scrollBy(0, -16)`);
  await saveScreenshot(visit.page, name);
}

/** The tour at the cluster's vote, and the dossier's execution and the cooperative's page at its end, in English. */
async function takeTourPictures(home: string) {
  await using browser = await launchBrowser();
  await using visit = await openBrowserPage(browser, home, { ...desktop, locale: "en-US" });
  const { page } = visit;
  await page.goto("/_local/tour");
  for (let step = 1; step <= 6; step += 1) {
    await page.getByText(`Step ${step} of 6`).waitFor();
    if (step === 3) await saveScreenshot(page, "tour");
    await page.getByRole("button", { name: "Do this step for me" }).click();
  }
  await page.getByRole("link", { name: "See this dossier’s state machine execution" }).click();
  await page.setViewportSize({ width: 1024, height: 836 });
  await page.locator(".graph").waitFor();
  await saveScreenshot(page, "execution");
  await page.setViewportSize(desktop.viewport);
  await page.goBack();
  await page.getByRole("button", { name: "See it as the cooperative" }).click();
  await page.locator(".certificate").waitFor();
  await page.waitForLoadState("networkidle");
  await page.evaluate(`document.querySelector(".tour-bar").remove()`);
  await saveScreenshot(page, "award");
}

/** The season of 793 in mid-course, its board and a ballot. Playing takes ten minutes, so a folder that holds it is reused. */
async function takeSeasonPictures(dataDir: string) {
  if (!existsSync(join(dataDir, "season.txt"))) await playMidCourse(dataDir);
  await using host = await startSeasonHost({ env: { DEMO: "0" } }, dataDir);
  const findBallot = (member = "") => waitForEmailedLink(host.url, member, "ballot", "");
  // Otherwise the board would open with a warning of low turnout.
  for (const member of nationalUsers.council.slice(0, -1))
    await castByLink(host.url, await findBallot(member), () => "agree");
  await host.advanceTime(3_600_000);
  await using browser = await launchBrowser();
  await savePhoneScreenshot(browser, host.url, {
    name: "ballot",
    scrollTo: "form.ballot h2",
    path: await findBallot(nationalUsers.council.at(-1)),
  });
  await using visit = await openBrowserPage(browser, host.url, { ...desktop, as: nationalUsers.desk });
  await visit.page.context().addCookies([{ name: "language", value: "en", url: host.url }]);
  await visit.page.goto("/desk/season");
  const lateSeason = await visit.page.locator(".seasons li:has(.is-alert) a").first().getAttribute("href");
  if (lateSeason === null) throw new Error("No season has an overdue dossier");
  for (const [name, path, height] of [
    ["season", "/desk/season", 1320],
    ["steps", lateSeason, 1100],
    ["desk", "/desk", 860],
  ] as const) {
    await visit.page.setViewportSize({ ...desktop.viewport, height });
    await visit.page.goto(path, { waitUntil: "networkidle" });
    await saveScreenshot(visit.page, name);
  }
}

/** Captures the first page of an A4 document. */
const savePdfScreenshot = async (browser: Browser, home: string, name: string, path: string) => {
  await using visit = await openBrowserPage(browser, home, {
    viewport: { width: 662, height: 936 },
    deviceScaleFactor: 1.25,
  });
  const paper = await visit.page.context().request.get(path);
  const page = mupdf.Document.openDocument(await paper.body(), "application/pdf").loadPage(0);
  const drawn = page.toPixmap(mupdf.Matrix.scale(2, 2), mupdf.ColorSpace.DeviceRGB, false).asPNG();
  await visit.page.setContent(
    `<body style="margin:0"><img style="display:block;inline-size:100%" src="data:image/png;base64,${Buffer.from(drawn).toString("base64")}">`,
  );
  await saveScreenshot(visit.page, name);
};

/**
 * Uses the DevTools protocol because Playwright cannot write WebP, which is half the size of PNG.
 */
const saveScreenshot = async (page: Page, name: string) => {
  const browser = await page.context().newCDPSession(page);
  const { data } = await browser.send("Page.captureScreenshot", { format: "webp", quality: 70 });
  writeFileSync(join(folder, `${name}.webp`), Buffer.from(data, "base64"));
};

const [seasonFolder] = process.argv.slice(2);
if (seasonFolder?.startsWith("-")) {
  process.stdout.write(
    "Usage: npm run pictures -- [FOLDER]\n\nRetakes the README's pictures, reusing the season played in FOLDER.\n",
  );
  process.exit(seasonFolder === "--help" ? 0 : 2);
}
await using temporary = await createTempFolder();
await takeSeasonPictures(seasonFolder ?? temporary.path);
await using season = await startSeasonHost();
await takeDossierPictures(season);
season.extend(createTour(season));
await takeTourPictures(season.url);
