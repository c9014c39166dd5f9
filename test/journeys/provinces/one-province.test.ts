// @module-tag long

import { unzipSync } from "fflate";
import { expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { requiredSampleDocuments } from "#infra/scenarios/demo/sample-documents.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { submitNomination, uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import {
  commendByList,
  expectAccepted,
  hasField,
  postForm,
  recordMeeting,
  sendProposal,
  submitSampleDossier,
} from "#infra/scenarios/demo/steps/province.ts";
import { openRegistration } from "#infra/scenarios/demo/steps/register.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { drawSubmission, packBundle, sendAsScan } from "#infra/scenarios/demo/steps/submission.ts";
import { readBlocs, readConfirmedAwards, readUnits } from "#infra/scenarios/season/provinces/read-pages.ts";
import {
  allianceIdOf,
  answerProposal,
  confirmAwards,
  importUnits,
  sampleSigner as signer,
  sampleUnits,
} from "#infra/scenarios/season/provinces/reviewer-steps.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { exportHost, readTable } from "../export/exported-files.ts";

const province = "Bắc Giang";
const alliance = allianceIdOf(province);
const year = 2021;
const emails = { admin: "quan-tri@lienminh.example", clerk: "lan@lienminh.example", colleague: "mai@lienminh.example" };
/** The first three form a bloc and have officers. The last has no email. */
const units = sampleUnits(province, "cooperative", 4).map((unit, index) => (index < 3 ? { ...unit, bloc: "1" } : unit));
const [leader, offline] = [units[0]!, units[3]!];
const director = { who: "person", personName: "Nông Văn Mẫu", position: "Giám đốc" };

const rightName = "Nông Văn Mậu";

async function openSeason(
  reviewer: SimulatedBrowser,
  name: string,
  fields: Record<string, string | readonly string[]>,
) {
  const { links } = await postForm(reviewer, "/province/seasons", "name", { name, ...fields });
  return /[\w-]+$/u.exec(links.find(({ text }) => text.includes(name))!.href)![0];
}

const readText = (files: Record<string, Uint8Array>, name: string) =>
  Buffer.from(Object.entries(files).find(([path]) => path.endsWith(name))![1]).toString();

it("takes a system that serves one province through a year", async () => {
  await using folder = await createTempFolder();
  const host = await startHost({ dataDir: folder.path, port: 0, clockStart: Date.parse("2021-01-04T02:00:00Z") });
  try {
    const { url } = host;
    await loadBaseRegistry(host);
    await appointAdministrator(host, emails.admin);
    const admin = await signedInBrowser(url, emails.admin);
    await postForm(admin, "/registry/province", "province", { province });
    const appoint = async (name: string, email: string) =>
      postForm(await signedInBrowser(url, emails.admin), `/registry/organisations/${alliance}/people`, "email", {
        role: ["reviewer"],
        name,
        email,
      });
    await appoint("Lý Thị Lan", emails.clerk);
    const clerk = await signedInBrowser(url, emails.clerk);
    await importUnits(clerk, { province, year }, units);
    const offlineId = (await readUnits(clerk)).find(({ name }) => name === offline.name)!.id;
    const follow = async (user: SimulatedBrowser, path: string, label: string) =>
      (await user.open(path)).links.find(({ text }) => text.includes(label))!.href;

    // Pledges: one by its officer, one from paper.
    await openRegistration(url, emails.admin);
    const invitations = (await fetchEmailsTo(url, leader.officer)).filter(({ subject }) => subject.includes("Đăng ký"));
    expect(invitations).toHaveLength(1);
    const pledge = { titles: "FLAG_PROVINCE", position: "Giám đốc", "figure-0": "900" };
    const officer = await signedInBrowser(url, leader.officer);
    await postForm(officer, /\/campaigns\/\S+/u.exec(invitations[0]!.text)![0], "position", pledge);
    const paperPledge = await follow(clerk, `/registry/organisations/${offlineId}`, "Nhập giao ước giấy");
    await postForm(clerk, paperPledge, "signer", { ...pledge, signer: director.personName });

    // The only reviewer enters a paper dossier on the season's last day, and a colleague is appointed later.
    const awards = [
      "FLAG_PROVINCE",
      "MERIT_PROVINCE",
      "COMMENDATION",
      "MERIT_CHAIR_PAPER",
      "MEDAL_COOP_PAPER",
    ] as const;
    const season = await openSeason(clerk, "Năm 2021", {
      year: String(year),
      closes: "2021-01-04",
      awards,
      merits: "",
    });
    const flag = await submitSampleDossier(url, season, "FLAG_PROVINCE", leader);
    const certificate = await submitSampleDossier(url, season, "MERIT_CHAIR_PAPER", units[1]!);
    const startMedal = async (writer: SimulatedBrowser, seasonId: string, personName: string) => {
      const start = await writer.open(`/nominations/new?unit=${offlineId}&season=${seasonId}&award=MEDAL_COOP_PAPER`);
      return writer.send(start, hasField("personName"), { ...director, personName });
    };
    const medal = /n-\w+/u.exec(expectAccepted(await startMedal(clerk, season, director.personName)).url)![0];
    await postForm(clerk, `/nominations/${medal}/details`, "achievements", { achievements: "Hai mươi năm công tác." });
    await uploadAndWaitForChecks(url, medal, emails.clerk, requiredSampleDocuments("MEDAL_COOP_PAPER"));
    await postForm(clerk, `/nominations/${medal}`, "onPaper", {});
    await submitNomination(url, medal, emails.clerk);
    await host.settled();
    await reviewByMail(url, emails.clerk, leader.name, { answer: "approve", score: "90" });
    await reviewByMail(url, emails.clerk, units[1]!.name, { answer: "approve" });
    await host.clock.advance(20 * 3_600_000);
    await host.settled();
    closeBrowsers();
    await appoint("Hà Thị Mai", emails.colleague);
    await reviewByMail(url, emails.colleague, director.personName, { answer: "approve" });

    // The bloc, giấy khen and both kinds of proposal.
    const [reviewer, colleague] = [
      await signedInBrowser(url, emails.clerk),
      await signedInBrowser(url, emails.colleague),
    ];
    const date = "2021-01-05";
    const [bloc] = await readBlocs(reviewer, year);
    const meeting = await recordMeeting(reviewer, { season, bloc: bloc!.id, date, present: 3, ranking: [flag] });
    await host.settled();
    const second = await signedInBrowser(url, emails.admin);
    const result = await second.open(meeting);
    expectAccepted(await second.send(result, ({ action }) => action === result.url, { checked: "yes" }));
    await commendByList(reviewer, season, { lines: units[2]!.name, number: "01", signer });
    const toCommittee = await sendProposal(reviewer, { alliance, season, signer, dossiers: 1 });
    const list = `/submissions?alliance=${alliance}&season=${season}&kind=proposal&to=national`;
    const drawn = await drawSubmission(reviewer, list, { number: "02", signer, dossiers: 2 });
    const toAlliance = await sendAsScan(reviewer, drawn);
    expect(await packBundle(reviewer, toAlliance)).toHaveLength(1);
    await answerProposal(reviewer, toCommittee, { number: "11/QĐ-UBND", date, granted: [flag] });
    await answerProposal(reviewer, toAlliance.url, { number: "22/QĐ-LMHTXVN", date, granted: [medal, certificate] });
    await host.settled();
    await confirmAwards(url, emails.admin);
    const held = await readConfirmedAwards(colleague, await readUnits(colleague));
    const titles = (["FLAG_PROVINCE", "MERIT_CHAIR", "COMMENDATION", "MEDAL_COOP"] as const).map(
      (code) => getAward(code).name.vi,
    );
    expect(held.map(({ title }) => title)).toEqual(titles.map((title) => `${title} (${year})`));

    // The director's name was mistyped.
    const { links } = await reviewer.open(toAlliance.url);
    const line = links.find(({ text }) => text.includes("Đính chính") && text.includes(director.personName))!;
    const draft = await postForm(reviewer, line.href, "reason", {
      name: rightName,
      whose: "own",
      reason: "Gõ sai dấu",
    });
    expectAccepted(
      await reviewer.send(draft, ({ action, multipart }) => action === draft.url && !multipart, { action: "send" }),
    );
    await host.settled();
    await confirmAwards(url, emails.admin);

    // The report and the export.
    const report = readText(unzipSync(await reviewer.download(`/province/report.docx?year=${year}`)), "document.xml");
    expect(report.split(`- ${getAward("MEDAL_COOP").name.vi}: `)).toHaveLength(2);
    expect([rightName, director.personName].map((name) => report.split(name).length - 1)).toEqual([1, 0]);
    const exported = readTable(await exportHost(host, { year }), "khen-thuong");
    expect(exported).toHaveLength(4);
    expect(JSON.stringify(exported)).toContain(rightName);

    // The medal is for life.
    const again = await startMedal(reviewer, await openSeason(reviewer, "Đợt sau", { year: "2021" }), rightName);
    expect([again.status, again.text]).toEqual([422, expect.stringContaining(`năm ${year}`)]);
  } finally {
    closeBrowsers();
    await host.close();
  }
});
