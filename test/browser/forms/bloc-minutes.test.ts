// @module-tag long

import { unzipSync } from "fflate";
import { expect, it, onTestFinished } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { sendProposal } from "#infra/scenarios/demo/steps/province.ts";
import { packBundle } from "#infra/scenarios/demo/steps/submission.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { launchBrowser } from "../support/browser.ts";
import { findPageProblems, preloadPageChecks } from "../support/find-page-problems.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";
import { browserProvince, seedBrowserProvince } from "../support/seed-browser-province.ts";
import { signInAs } from "../support/sign-in-as.ts";

const { alliance, season, bloc, leader } = browserProvince;

it("brings the minutes that a bloc's leader signed after its ballot into the bundle", async () => {
  await using host = await startSeasonHost();
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  await seedBrowserProvince(host);
  const title = "Bình xét Cờ thi đua";
  const candidates = ["HTX thủy sản Năm Căn", "HTX thủy sản Sông Đốc"];
  const sessionId = await openSession(host.url, {
    opener: leader,
    season,
    body: "cluster",
    bloc,
    title,
    candidates,
    date: "2022-10-16",
    time: "17:00",
    note: "",
  });
  for (const voter of [1, 2, 3, 4].map((unit) => `ca-mau-${unit}@htx.example`))
    await castByMail(host.url, voter, title, (name) =>
      voter === leader && name === candidates[1] ? "disagree" : "agree",
    );
  await host.settled();
  const reviewer = await signedInBrowser(host.url, browserProvince.reviewer);
  const proposal = await sendProposal(reviewer, {
    alliance,
    season,
    signer: "Lâm Văn Ký",
    dossiers: 2,
    number: "02",
  });
  const warning = "Chưa có biên bản đã ký của khối";
  expect((await reviewer.open(proposal)).text).toContain(warning);

  const { page } = await openBrowserPage(browser, host.url);
  await preloadPageChecks(page);
  await signInAs(page.context(), host.url, leader);
  await page.goto(`/sessions/${sessionId}`);
  await page.locator(".actions summary").click();
  await page.getByRole("link", { name: "Ký và gửi biên bản" }).click();
  const upload = async (name: string, buffer: Buffer, shown: string) => {
    await page.waitForLoadState();
    await page.locator("input[type=file]").first().setInputFiles({ name, mimeType: "image/png", buffer });
    await page.locator(shown, { hasText: name }).first().waitFor({ timeout: 60_000 });
  };
  await upload("hong.png", Buffer.from("not a picture"), ".field-error");
  await upload("da-ky.png", Buffer.from(aSealPicture(200)), "a[href*='?file=']");
  expect(await findPageProblems(page, new Set())).toEqual([]);

  const sent = await reviewer.open(proposal);
  expect(sent.text).not.toContain(warning);
  const [url = ""] = await packBundle(reviewer, sent);
  const names = Object.keys(unzipSync(await reviewer.download(url)));
  expect(names.filter((name) => name.startsWith("bien-ban/"))).toEqual([
    `bien-ban/bien-ban-khoi-thuy-san-${sessionId}-1.png`,
  ]);
});
