import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { signInMessages } from "#functions/auth/sign-in/sign-in.messages.ts";
import { circledLabels } from "#functions/help/handout.messages.ts";
import { handoutPicturePx, type HandoutStep } from "#functions/help/handout.rules.ts";
import { startMessages } from "#functions/nominations/eligibility/start.messages.ts";
import { reportMessages } from "#functions/nominations/letters/report.messages.ts";
import { homeMessages } from "#functions/platform/site/home.messages.ts";
import { pollUntil } from "#infra/scenarios/demo/browser.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { officerOf } from "../support/cooperatives.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

export type StepPicture = {
  readonly step: HandoutStep;
  readonly webp: Buffer;
  /** The words that it shows. A `#` stands for any number. */
  readonly words: string;
};

/** Records each picture's words as they were when it was taken. */
export const recordedWordsFile = join(import.meta.dirname, "words.json");

// frame-picture.js defines these inside the page.
declare const scrollToJustAboveBar: (field: unknown) => void;
declare const framePicture: (frame: object) => { readonly top: number; readonly texts: readonly string[] };

const unit = "htx-cong-bang-po-ko";
/** On a narrower phone, the three kinds of nominee and their button do not fit into one picture. */
const viewport = { width: 396, height: 740 };
const scale = handoutPicturePx.width / viewport.width;
const frameScript = readFileSync(join(import.meta.dirname, "frame-picture.js"), "utf8");

/** Follows the handout on a phone until the dossier is submitted, and takes a picture of each step. */
export async function walkHandoutSteps(browser: Browser, home: string): Promise<StepPicture[]> {
  await using visit = await openBrowserPage(browser, home, { viewport, deviceScaleFactor: scale });
  const { page } = visit;
  await page.addInitScript(frameScript);
  return [...(await signIn(page, home)), ...(await createDraft(page)), ...(await completeAndSubmit(page))];
}

async function signIn(page: Page, home: string) {
  const email = officerOf(unit);
  await page.goto("/");
  await page.getByLabel(homeMessages.vi.address).fill(email);
  const address = await pictureAndPress("address", page.getByRole("button", { name: circledLabels.address }));

  const field = page.getByLabel(circledLabels.code);
  // The real code is random, and would change the file at every retake.
  await field.fill("1234-5678");
  const code = await takePicture("code", field);
  await field.fill(await waitForCode(home, email));
  await page.getByRole("button", { name: signInMessages.vi.signIn, exact: true }).click();
  return [address, code];
}

const waitForCode = (home: string, email: string) =>
  pollUntil("the sign-in code", async () => {
    const mails = await fetchEmailsTo(home, email);
    return mails.flatMap(({ text }) => /\b\d{4}-\d{4}\b/u.exec(text)?.[0] ?? [])[0];
  });

async function createDraft(page: Page) {
  const start = await pictureAndPress("start", page.getByRole("link", { name: circledLabels.start }));

  const awardLink = page.getByRole("link", { name: circledLabels.award, exact: true });
  const award = await takePicture("award", awardLink, page.locator("li", { has: awardLink }).locator("> :last-child"));
  await awardLink.click();

  await page.getByLabel("Xét tặng Bằng khen").check();
  await page.getByLabel(startMessages.vi.wholeUnit(undefined)).check();
  const nominee = await pictureAndPress("nominee", page.getByRole("button", { name: circledLabels.nominee }));
  return [start, award, nominee];
}

async function completeAndSubmit(page: Page) {
  const report = page.locator("#achievement-report");
  const offer = report.getByText(reportMessages.vi.offer);
  const upload = await takePicture("upload", report.getByText(circledLabels.upload), offer);
  await uploadPapers(page);

  const merit = page.locator("#merit");
  await merit.fill("Liên kết 45 hộ trồng cà phê");
  await merit.evaluate((field) => {
    scrollToJustAboveBar(field);
  });
  const check = await pictureAndPress("check", page.getByRole("button", { name: circledLabels.check }));

  const submit = await pictureAndPress("submit", page.getByRole("button", { name: circledLabels.submit }));
  await page.getByRole("heading", { name: "Đã nộp hồ sơ" }).waitFor();
  return [upload, check, submit];
}

async function uploadPapers(page: Page) {
  const required = new Set(["achievement-report", "submission-letter", "minutes"]);
  const papers = readSampleDossier(unit, "MERIT_BCH").filter(({ slot }) => required.has(slot));
  for (const { slot, fileName, mediaType, bytes } of papers) {
    await page.waitForLoadState();
    const file = { name: fileName, mimeType: mediaType, buffer: Buffer.from(bytes) };
    await page.setInputFiles(`#${slot} [type=file]`, file);
    await page.locator(`html:not(:has(meta[http-equiv=refresh], [data-pending])) #${slot} .file`).waitFor();
  }
}

async function pictureAndPress(step: HandoutStep, control: Locator): Promise<StepPicture> {
  const picture = await takePicture(step, control);
  await control.click();
  return picture;
}

/** Takes a picture that circles `control` and ends with `last`. */
async function takePicture(step: HandoutStep, control: Locator, last = control): Promise<StepPicture> {
  const page = control.page();
  await control.waitFor();
  await page.waitForLoadState();
  await page.evaluate("document.fonts.ready");
  // Otherwise a control could be pictured as it looks under the pointer.
  await page.mouse.move(0, 0);

  const heightPx = Math.round(handoutPicturePx.height / scale);
  const elements = { control: await control.elementHandle(), last: await last.elementHandle() };
  const { top, texts } = await page.evaluate((frame) => framePicture(frame), { ...elements, heightPx });
  // Playwright cannot write WebP.
  const devTools = await page.context().newCDPSession(page);
  const clip = { x: 0, y: top, width: viewport.width, height: heightPx, scale };
  const { data } = await devTools.send("Page.captureScreenshot", { format: "webp", quality: 70, clip });
  await devTools.detach();
  await page.evaluate("unframePicture()");

  const words = texts.join(" ").replaceAll(/\d+/gu, "#").replaceAll(/\s+/gu, " ").trim();
  return { step, webp: Buffer.from(data, "base64"), words };
}
