// @module-tag long

import { expect, it } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { submit } from "#test/rehearsal/cases.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { startSeasonHost } from "../support/season-host.ts";

it("issues a reworded line that passes verification", async () => {
  await using host = await startSeasonHost();
  const person = "Rơ Mah Ký";
  const { id } = await createSubmittedNomination(host, { person, position: "CT HĐQT kiêm GĐ" });
  await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], person, { answer: "approve" });
  await reviewByMail(host.url, demoUsers.desk, person, { answer: "approve", score: "90" });
  await host.settled();
  await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await host.settled();
  const desk = await signedInBrowser(host.url, demoUsers.desk);
  const { links } = await desk.open("/decisions?season=dot-xuat-2022");
  const draft = new URL(links.find(({ href }) => href.includes("/decisions/d-"))!.href).pathname;

  const position = "Chủ tịch Hội đồng quản trị kiêm Giám đốc";
  await submit(host.url, demoUsers.desk, `${draft}/amend/post?nomination=${id}`, { position });
  await signByMail(host.url, demoUsers.chairman, "");
  await host.settled();

  expect((await desk.open(draft)).text).toContain(`${person}, ${position}, `);
  expect((await desk.open(`/nominations/${id}`)).text).toContain("Viết lại chức vụ, đơn vị");
  for (const asked of [id, draft.replace("/decisions/", "")])
    expect(await host.invoke("VerifyRecord", { asked })).toMatchObject({ outcome: "fits" });
}, 120_000);
