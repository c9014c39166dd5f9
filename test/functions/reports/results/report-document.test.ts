// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { buildResultsDocument } from "#functions/reports/results/report-document.rules.ts";
import { loadResultsReport } from "#functions/reports/results/show-results.handler.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { clusterSession, councilSession, finishedVoteFacts } from "#test/support/sample-minutes.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { grant, nominations, readDocxParagraphs, requestResults } from "./results-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
  deps.setNow("2023-06-18T03:00:00.000Z");
});
afterEach(() => deps.close());

const season = sampleRegistry.seasons.find(({ id }) => id === "nam-2022")!;
const cluster = sampleRegistry.clusters.find(({ year }) => year === season.year)!;
const bySystem = { actor: { kind: "system" }, facts: {} } as const;

async function readSection(heading: string, query = "year=2023&part=H1"): Promise<string[]> {
  const paragraphs = await readDocxParagraphs(deps, query);
  const below = paragraphs.slice(paragraphs.findIndex((text) => text.startsWith(heading)) + 1);
  return below.slice(
    0,
    below.findIndex((text) => text.startsWith("[Viết tiếp")),
  );
}

async function saveVote(base: Session, day: string, state: Session["state"] = "announced") {
  const { session } = finishedVoteFacts(base);
  const results = session.results.map((result) => ({ ...result, countedAt: `${day}T03:00:00.000Z` }));
  await deps.sessions.save({ ...session, id: deps.random.id("s"), seasonId: season.id, state, results, version: 0 });
}

async function saveMeeting(date: string, state: BlocMeeting["state"]) {
  const confirmed = state === "confirmed" ? { personId: "desk", name: "Sổ", at: deps.clock.now() } : undefined;
  const ids = { id: deps.random.id("m"), seasonId: season.id, clusterId: cluster.id };
  await deps.sessions.saveMeeting({
    ...ids,
    state,
    date,
    present: 4,
    members: 5,
    entries: [],
    authorIds: [],
    confirmed,
    version: 0,
  });
}

const awardOneUnit = () => {
  const nominator = { ...nominations[0]!.nominator, id: "htx-po-ko", province: "Kon Tum" };
  const awardee = { ...nominations[0]!, nominator, roundId: "nam-2023" };
  return grant(deps, [awardee], { id: anId("d", 1), date: "2023-02-01" });
};

it("has the whole outline, with a marked blank under each heading that only the office can fill", async () => {
  const paragraphs = await readDocxParagraphs(deps, "year=2023&part=H1");

  const outline = paragraphs.flatMap((text) => /^(?:Phần I+|[I\d.]+\.(?= )|\[)/u.exec(text)?.[0] ?? []);

  expect(outline.join(" ")).toBe(
    "Phần I I. [ II. 1. [ 2. [ 3. [ 4. 4.1. [ 4.2. [ 5. [ 6. [ III. 1. [ 2. [ 3. [ Phần II I. [ II. [",
  );
});

it("lists the council's announced votes of the period by the day of their count", async () => {
  const council = councilSession(5, 4);
  for (const day of ["2023-03-02", "2022-12-31", "2023-01-01", "2023-03-02"]) await saveVote(council, day);
  await saveVote(council, "2023-04-01", "cancelled");

  expect(await readSection("5. ")).toEqual([
    `- Ngày 01/01/2023, ${council.bodyName} bỏ phiếu bình xét (đợt xét: ${season.name}).`,
    `- Ngày 02/03/2023, ${council.bodyName} bỏ phiếu bình xét (đợt xét: ${season.name}).`,
  ]);
  expect(await readSection("5. ", "year=2022&part=H2")).toEqual([expect.stringContaining("31/12/2022")]);
});

it("lists the clusters' confirmed meetings among their ballots", async () => {
  await saveVote(clusterSession(), "2023-02-10");
  await saveMeeting("2023-01-20", "confirmed");
  await saveMeeting("2023-01-21", "waiting");
  await saveMeeting("2022-12-20", "confirmed");

  expect(await readSection("4.1. ")).toEqual([
    `- Ngày 20/01/2023, ${cluster.name} họp bình xét, có 04/05 thành viên dự (đợt xét: ${season.name}).`,
    expect.stringMatching(/^- Ngày 10\/02\/2023, Cụm .* bỏ phiếu bình xét/u),
  ]);
});

it("lists a campaign that has no season yet, in its own periods only", async () => {
  const campaign = { id: "moi", name: "Chuyển đổi số", from: "2023-02-01", until: "2023-07-01" };
  const year = { id: anId("c", 1), campaignId: campaign.id, name: campaign.name, year: 2023, until: "2023-06-30" };
  await deps.registry.launchCampaignYear(
    { ...year, pledge: "Thi đua", openedAt: deps.clock.now() },
    campaign,
    bySystem,
  );
  deps.setNow("2024-01-10T03:00:00.000Z");

  expect(await readSection("1. ")).toContain("- Chuyển đổi số: từ ngày 01/02/2023 đến ngày 01/07/2023.");
  expect((await readSection("1. ", "year=2023&part=H2")).join()).toContain(campaign.name);
  for (const other of ["year=2022&part=H2", "year=2024&part=H1"])
    expect((await readSection("1. ", other)).join()).not.toContain(campaign.name);
});

it("reads last year's clusters for a season of a year that has none", async () => {
  await deps.registry.saveEdit(
    { seasons: [{ ...season, id: "nam-2023", year: 2023 }] },
    { ...bySystem, kind: "added" },
  );
  await awardOneUnit();

  expect(await readDocxParagraphs(deps, "year=2023&part=H1")).toContain(cluster.name);
});

it("names the office in the title of its appraisal", async () => {
  const stages = [{ stage: "appraisal", dealtWith: 1, returned: 0, late: 0, days: 2 }] as const;
  const office = { name: "Văn phòng", head: "Chánh Văn phòng", code: "VP" };
  const results = { ...(await loadResultsReport(deps, { year: 2023, part: "H1" })), stages, office };

  const paper = JSON.stringify(buildResultsDocument(results, { campaigns: [], votes: [] }, "2023-06-18"));

  expect(paper).toMatch(/Văn phòng thẩm định: 2 ngày.*\["Văn phòng thẩm định",1/u);
});

it("names the entered office on the page and in the file", async () => {
  const office = { id: "vp", kind: "office", name: "Văn phòng", head: "Chánh Văn phòng", code: "VP" } as const;
  const saved = [{ ...office, from: "2023-01-01" }];
  await deps.registry.saveLegalChange({ number: 1, at: deps.clock.now(), saved, removed: [] }, bySystem);
  await awardOneUnit();

  expect(parsePage(await requestResults(deps, "")).text).toContain("- Văn phòng đã thẩm định");
  expect((await readDocxParagraphs(deps, "")).join()).toMatch(/- Văn phòng đã thẩm định.*Lưu: VT, VP/u);
});
