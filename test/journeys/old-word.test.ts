// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { type BrowserPage, createBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { completeDossier, draftNomination, submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { deleted, formatted, hidden, makeDoc } from "#test/functions/adapters/inspection/doc/make-doc.ts";
import { exportHost } from "./export/exported-files.ts";
import { buildProposal } from "./support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

const report = makeDoc({
  body: ["Doanh thu đạt ", formatted("9", deleted), "12 tỷ đồng", formatted(" (chưa kiểm toán)", hidden), "\r"],
});

let host: SeasonHost;
let id: string;

beforeAll(async () => {
  host = await startSeasonHost();
  const sample = buildProposal({ person: "Lê Thị Hà" });
  const asDoc = { fileName: "Báo cáo.doc", mediaType: "application/msword", bytes: report };
  const files = sample.files.map((file) => (file.slot === "achievement-report" ? { ...file, ...asDoc } : file));
  const proposal = { ...sample, files, report: undefined };

  id = await draftNomination(host.url, proposal);
  await completeDossier(host.url, id, proposal);
  await submitNomination(host.url, id, proposal.officer);
  await host.settled();
});

afterAll(() => host[Symbol.asyncDispose]());

const findLink = ({ links }: BrowserPage, label: string) => links.find(({ text }) => text.includes(label))?.href ?? "";

async function openAsReviewer() {
  const reviewer = createBrowser(host.url);
  const list = await reviewer.open(await waitForEmailedLink(host.url, demoUsers.reviewerIn["Gia Lai"], "review", ""));
  const dossier = await reviewer.open(findLink(list, "Mở hồ sơ"));
  return { reviewer, path: findLink(dossier, "Báo cáo.doc") };
}

it("shows a .doc report to its reviewer, without what was deleted or hidden", async () => {
  const { reviewer, path } = await openAsReviewer();
  const { text } = await reviewer.open(`${path}?framed`);
  expect(text).toContain("Doanh thu đạt 12 tỷ đồng");
  expect(text).not.toContain("chưa kiểm toán");
});

it("hands out a .doc unchanged", async () => {
  const { reviewer, path } = await openAsReviewer();
  expect(report.equals(await reviewer.download(path))).toBe(true);
});

it("exports a .doc unchanged", async () => {
  const exported = [...(await exportHost(host))].filter(([path]) => path.endsWith(".doc"));
  expect(exported.map(([, bytes]) => bytes.equals(report))).toEqual([true]);
});

it("verifies a dossier with a .doc", async () => {
  expect(await host.invoke("VerifyRecord", { asked: id })).toMatchObject({ outcome: "fits" });
});
