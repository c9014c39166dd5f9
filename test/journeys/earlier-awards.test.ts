// @module-tag long

import { expect, it } from "vitest";
import { type BrowserPage, createBrowser, type Form, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoReviewerFor, demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { startSeasonHost } from "./support/season-host.ts";

const has = (name: string) => (form: Form) => form.fields.has(name);
const postsBack = (page: BrowserPage) => (form: Form) => form.action === page.url.split("?")[0];

it("leads from the eligibility message through scans and confirmation to a nomination", async () => {
  await using host = await startSeasonHost();
  const unit = readDemoNominees().find(({ id }) => id === "htx-nam-yang")!;
  const scan = readSampleDossier(unit.id, "MERIT_CHAIR").find(({ mediaType }) => mediaType === "application/pdf")!;
  let officer = await signedInBrowser(host.url, unit.contact.email);
  const name = "Trần Thị Thúy";
  const nominate = async () =>
    officer.send(await officer.open("/nominations/new?season=bang-khen-2022&award=FIGHTER_SECTOR"), has("award"), {
      personName: name,
      position: "Kế toán",
    });
  const loadSums = async () => (await host.items("work")).filter(({ PK }) => PK.endsWith("-SUMS"));
  const sums = await loadSums();

  const refused = await nominate();
  expect(refused.text).toContain("2019, 2020, 2021");
  const { href } = refused.links.find((link) => link.href.endsWith("/earlier-awards"))!;
  const entries = [
    ...["2019", "2020", "2021"].map((year) => ({
      who: "individual",
      name,
      award: "FIGHTER_BASE",
      year,
    })),
    { who: "collective", award: "MERIT_BCH", year: "2020" },
  ];
  for (const entry of entries) {
    const draft = await officer.send(await officer.open(href), has("issuer"), {
      ...entry,
      number: "77/QĐ-HTX",
      date: `20/12/${entry.year}`,
      issuer: "Giám đốc HTX",
    });
    await officer.upload(
      draft.forms.find(({ multipart }) => multipart)!,
      scan,
    );
    await host.settled();
    const sent = await officer.send(await officer.open(draft.url), postsBack(draft), {
      action: "send",
    });
    expect(sent.text).toContain("Chờ xác nhận, chưa được tính");
  }
  expect((await nominate()).status).toBe(422);
  await host.advanceTime(86_400_000);
  const mails = await fetchEmailsTo(host.url, demoReviewerFor("Gia Lai"));
  expect(mails.map(({ text }) => text.match(/\/earlier-awards\/e-/gu)?.length)).toEqual([4]);

  officer = await signedInBrowser(host.url, unit.contact.email);
  const desk = await signedInBrowser(host.url, demoUsers.desk);
  const confirmer = await signedInBrowser(host.url, demoReviewerFor("Gia Lai"));
  const waiting = (await confirmer.open("/earlier-awards")).links.filter((link) =>
    link.href.includes("/earlier-awards/e-"),
  );
  expect(waiting).toHaveLength(4);
  for (const link of waiting) {
    const page = await confirmer.open(link.href);
    const bytes = await confirmer.download(page.links.find((file) => file.href.includes("/files/"))!.href);
    expect(bytes).toHaveLength(scan.bytes.length);
    expect((await confirmer.send(page, postsBack(page), { action: "confirm" })).text).toContain("Đã xác nhận");
  }
  expect(await loadSums()).toEqual(sums);
  expect((await createBrowser(host.url).open(`/units/${unit.id}/awards`)).text).not.toContain("77/QĐ-HTX");
  expect((await desk.open("/registry/log")).text).toContain("Xác nhận khen thưởng trước đây");
  expect((await nominate()).url).toMatch(/\/nominations\/n-\w+$/u);

  const salary = { dong: "3.000.000", from: "01/07/2027", supersede: "yes" };
  const saved = await desk.send(await desk.open("/registry/law/salary/new"), has("dong"), salary);
  expect(saved.text).toContain("3.000.000 đồng");
});
