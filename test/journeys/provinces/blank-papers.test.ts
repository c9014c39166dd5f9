// @module-tag long

import { expect, it } from "vitest";
import { type BrowserPage, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { uploadForSubmission } from "#infra/scenarios/demo/steps/submission.ts";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { startSeasonHost } from "../support/season-host.ts";

const dayMs = 24 * 60 * 60 * 1000;
const address = demoUsers.reviewerIn["Gia Lai"];

const hrefOf = ({ links }: BrowserPage, ending: string) => links.find(({ href }) => href.endsWith(ending))!.href;
const hasField = (name: string) => (form: BrowserPage["forms"][number]) => form.fields.has(name);
const textOf = (pdf: Uint8Array) =>
  renderPages(pdf, 20)
    .flatMap(({ lines }) => lines.map(({ text }) => text))
    .join(" ")
    .replaceAll(/\s+/gu, " ");

it("cites a submission that was signed blank by the number that it was filed under", async () => {
  await using season = await startSeasonHost();
  const listed = await createSubmittedNomination(season, { person: "Siu Một" });
  const newcomer = await createSubmittedNomination(season, { person: "Siu Muộn" });
  const appraise = async ({ name }: { name: string }) => {
    await reviewByMail(season.url, address, name, { answer: "approve" });
    await season.settled();
  };
  await appraise(listed);

  const reviewer = createBrowser(season.url);
  const reviews = await reviewer.open(await waitForEmailedLink(season.url, address, "review", ""));
  const list = await reviewer.open(hrefOf(reviews, "/submissions"));
  const drawn = await reviewer.send(list, hasField("signer"), { signer: "Trần Thị Bình" });
  const blank = await reviewer.download(hrefOf(drawn, "?file=drawn"));
  expect(textOf(blank)).toMatch(/Số: \/TTr-LMHTX.*ngày …\.\. tháng …\.\./u);

  await appraise(newcomer);
  const redraw = await reviewer.open(
    drawn.links.find(({ text }) => text === "Sửa ký hiệu, người ký hoặc danh sách")!.href,
  );
  expect(redraw.forms.find(hasField("signer"))?.fields.getAll("listed")).toEqual([listed.id]);

  await season.advanceTime(3 * dayMs);
  const signed = { fileName: "đã ký.pdf", mediaType: "application/pdf", bytes: await signAsProvince(blank) };
  const uploaded = await uploadForSubmission(reviewer, await reviewer.open(drawn.url), "submission-letter", signed);
  const typed = { number: "47a", date: "05/10/2022", how: "digital" };
  expect((await reviewer.send(uploaded, hasField("number"), typed)).title).toContain("47a/TTr-LMHTX ngày 05/10/2022");

  await reviewByMail(season.url, demoUsers.desk, listed.name, { answer: "approve", score: "92" });
  await season.settled();
  await draftDecision(season.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await signByMail(season.url, demoUsers.chairman, "Bằng khen của Chủ tịch");
  await season.settled();

  const desk = await signedInBrowser(season.url, demoUsers.desk);
  expect(textOf(await desk.download("/verify/1/2022/decision.pdf"))).toContain(
    "Tờ trình số 47a/TTr-LMHTX ngày 05 tháng 10 năm 2022",
  );
  expect(JSON.stringify(await season.invoke("VerifyRecord", { asked: "01/2022" }))).toMatch(
    /"outcome":"fits".*Submission 47a\/TTr-LMHTX.*signatures were verified again/u,
  );
});
