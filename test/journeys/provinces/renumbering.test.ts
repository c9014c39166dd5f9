// @module-tag long

import { expect, it } from "vitest";
import { createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByLink } from "#infra/scenarios/demo/steps/sign.ts";
import { issueSubmissionByMail } from "#infra/scenarios/demo/steps/submission.ts";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { startSeasonHost } from "../support/season-host.ts";

const address = demoUsers.reviewerIn["Gia Lai"];

it("cites a submission's corrected number in a decision that awaits its signature, but not once it is sealed", async () => {
  await using host = await startSeasonHost();
  const { url } = host;
  const [reviewer, desk] = [await signedInBrowser(url, address), await signedInBrowser(url, demoUsers.desk)];
  const { id, name } = await createSubmittedNomination(host, { person: "Siu Một" });
  await reviewByMail(url, address, name, { answer: "approve" });
  await host.settled();
  await issueSubmissionByMail(url, address, { number: "614", signer: "Trần Thị Bình", dossiers: 1 });
  await reviewByMail(url, demoUsers.desk, name, { answer: "approve", score: "92" });
  await host.settled();
  await draftDecision(url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");

  async function renumber(number: string) {
    const paper = (await host.items("work")).find(({ SK }) => SK === "SUBMISSION");
    const form = await reviewer.open(`/submissions/${String(paper?.["id"])}?renumber`);
    await reviewer.send(form, ({ fields }) => fields.has("reason"), { number, reason: "Gõ nhầm số" });
    const request = await desk.open(form.url);
    const compared = `${number}-${String(paper?.["date"])}`;
    await desk.send(request, ({ action, fields }) => action.endsWith("?renumber") && !fields.has("why"), { compared });
    expect((await desk.open(`/nominations/${id}`)).text).toContain(`Tờ trình số ${number}/TTr`);
  }

  const link = await waitForEmailedLink(url, demoUsers.chairman, "sign", "");
  const chairman = createBrowser(url);
  const openTab = await chairman.open(link);
  await renumber("641");
  const refused = await chairman.send(openTab, ({ fields }) => fields.has("nonce"), { action: "sign" });
  expect([refused.status, refused.text]).toEqual([409, expect.stringContaining("641/TTr")]);
  await signByLink(url, link);
  await host.settled();

  await renumber("651");
  const pages = renderPages(await desk.download("/verify/1/2022/decision.pdf"), 20);
  expect(pages.flatMap(({ lines }) => lines.map(({ text }) => text)).join(" ")).toContain("641/TTr-LMHTX");
  expect(await host.invoke("VerifyRecord", { asked: "01/2022" })).toMatchObject({ outcome: "fits" });
});
