// @module-tag long

import { parse } from "node-html-parser";
import { expect, it, onTestFinished } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, createBrowser, signedInBrowser, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import {
  expectAccepted,
  hasField,
  postForm,
  recordMeeting,
  sendProposal,
} from "#infra/scenarios/demo/steps/province.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { createSampleScan, uploadForSubmission } from "#infra/scenarios/demo/steps/submission.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { allianceUsers } from "#infra/scenarios/season/clusters.ts";
import { readBlocs, readConfirmedAwards, readUnits } from "#infra/scenarios/season/provinces/read-pages.ts";
import {
  answerProposal,
  confirmAwards,
  importUnits,
  nominateForFlag,
  sampleSigner as signer,
  sampleUnits,
} from "#infra/scenarios/season/provinces/reviewer-steps.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import {
  administrator,
  appointEverybody,
  chairman,
  council,
  desk,
  goTo,
  name,
  nominate,
  openFirstSeason,
  voters,
} from "./new-system.ts";

/** 2 January is a Saturday, and reviewers are emailed on working days. */
const firstWorkingDay = "2027-01-04";
const conferenceDay = "16/10/2026";

async function startOnSecondOfJanuary() {
  const folder = await createTempFolder();
  const clockStart = Date.parse("2027-01-02T02:00:00Z");
  const host = await startHost({ dataDir: folder.path, port: 0, clockStart, env: { DEMO: "0" } });
  onTestFinished(async () => {
    closeBrowsers();
    await host.close();
    await folder[Symbol.asyncDispose]();
  });
  await loadBaseRegistry(host);
  await appointAdministrator(host, administrator);
  return { host, url: host.url, admin: await signedInBrowser(host.url, administrator) };
}

async function findLink(user: SimulatedBrowser, path: string, label: string): Promise<string> {
  const page = await user.open(path);
  const link = page.links.find(({ text }) => text.includes(label));
  if (!link) throw new Error(`${path} has no link “${label}”: ${page.text}`);
  return link.href;
}

async function recordConference({ url }: Host, season: string, nominationId: string): Promise<string> {
  const leader = await signedInBrowser(url, voters[0]!);
  const { links } = await leader.open(`/sessions/new?season=${season}&body=cluster`);
  const form = await leader.open(links.find(({ href }) => href.includes("/meetings/new"))!.href);
  const draft = await leader.send(form, hasField("date"), {
    date: conferenceDay,
    consent: "yes",
    attendees: parse(form.html)
      .querySelectorAll("[name=attendees]")
      .map((box) => box.getAttribute("value")!),
    [`rank-${nominationId}`]: "1",
    [`agree-${nominationId}`]: "5",
  });
  const uploaded = await uploadForSubmission(
    leader,
    expectAccepted(draft),
    "minutes",
    await createSampleScan("Biên bản"),
  );
  return expectAccepted(await leader.send(uploaded, hasField("act"))).url;
}

async function confirmMeeting(confirmer: SimulatedBrowser, url: string) {
  const page = await confirmer.open(url);
  expect(page.text).toContain(conferenceDay);
  expectAccepted(await confirmer.send(page, ({ fields }) => fields.get("act") === "confirm", { checked: "yes" }));
}

it("takes an empty national system from 2 January to last year's flag and its report", async () => {
  const { host, url, admin } = await startOnSecondOfJanuary();
  expect((await admin.open("/registry")).text).toMatch(/Năm 2026: 6 trên 34.*cần cán bộ thứ hai/su);
  expect((await admin.open("/registry/operation")).text).toContain("mỗi năm bắt đầu từ 01");
  expect((await admin.open("/desk/season")).title).toContain("2026");

  await appointEverybody(host);
  expect((await admin.open("/registry")).text).not.toContain("cần cán bộ thứ hai");
  await openFirstSeason(host);
  const season = "thi-dua-thuong-xuyen-nam-2026";

  await goTo(host, firstWorkingDay);
  const id = await nominate(host, season, "FLAG_VCA");
  await host.settled();
  await confirmMeeting(await signedInBrowser(url, desk), await recordConference(host, season, id));
  await reviewByMail(url, desk, name, { answer: "approve", score: "90" });

  await goTo(host, "2027-01-20");
  const title = "Phiên họp Hội đồng";
  await openSession(url, {
    opener: desk,
    season,
    body: "council",
    title,
    candidates: [name],
    date: "2027-01-22",
    time: "17:00",
    note: "",
  });
  for (const member of council) await castByMail(url, member, title, () => "agree");
  const signing = await createBrowser(url).open(await waitForEmailedLink(url, chairman, "sign", ""));
  expect(signing.text).toContain("quyết định này sẽ không có giá trị pháp lý");
  await signByMail(url, chairman, "");
  await host.settled();

  const clerk = await signedInBrowser(url, desk);
  for (const path of [`/desk/season?season=${season}`, "/desk/season"]) {
    const report = await clerk.open(await findLink(clerk, path, "Báo cáo năm"));
    expect(report.url).toContain("year=2027");
    expect(report.text).toMatch(/Duyên hải miền Trung/iu);
  }
});

it("takes one province from 2 January to last year's flag", async () => {
  const { host, url, admin } = await startOnSecondOfJanuary();
  const [province, alliance] = ["Gia Lai", "lien-minh-htx-gia-lai-2025"];
  const email = allianceUsers({ province }).reviewer;
  await postForm(admin, await findLink(admin, "/registry", "Chỉ dùng cho một tỉnh"), "province", { province });
  await postForm(admin, await findLink(admin, "/registry", "Người thẩm định của tỉnh"), "email", {
    name: "Lý Thị Thẩm",
    email,
  });

  let reviewer = await signedInBrowser(url, email);
  const units = sampleUnits(province, "cooperative", 4).map((unit) => ({ ...unit, bloc: "1" }));
  await importUnits(reviewer, { province }, units);
  expect((await reviewer.open("/blocs")).text).toContain("Khối 1");
  const { links } = await postForm(reviewer, "/province/seasons", "name", {
    name: "Khen thưởng năm 2026",
    year: "2026",
  });
  const season = new URL(links.find(({ href }) => href.includes("?season="))!.href).searchParams.get("season")!;

  await goTo(host, firstWorkingDay);
  reviewer = await signedInBrowser(url, email);
  const ranking = [...(await nominateForFlag(url, { province, season }, units.slice(0, 1))).values()];
  const [bloc] = await readBlocs(reviewer, 2026);
  await confirmMeeting(
    await signedInBrowser(url, administrator),
    await recordMeeting(reviewer, { season, bloc: bloc!.id, date: conferenceDay, present: 4, ranking }),
  );
  const proposal = await sendProposal(reviewer, { alliance, season, signer, dossiers: 1 });
  await answerProposal(reviewer, proposal, { number: "01/QĐ-UBND", date: firstWorkingDay, granted: ranking });
  await host.settled();
  await confirmAwards(url, administrator);
  expect(await readConfirmedAwards(reviewer, await readUnits(reviewer))).toHaveLength(1);

  const list = { lines: units[1]!.name, number: "01", signer };
  const decision = await postForm(reviewer, `/submissions?commend=${season}`, "signer", list);
  expect(decision.text).toMatch(/Bản đã soạn không viện dẫn.*368\/2026.*Quản trị viên xác nhận được/su);
});
