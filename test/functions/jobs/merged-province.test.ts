// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { applyAllianceMergers } from "#functions/jobs/mergers/apply-mergers.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { loadOwnPeopleList } from "#functions/nominations/people-list/find-people-list.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { sampleCriteria } from "#test/functions/nominations/scores/scale-fixture.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const season = aProvincialSeason().id;
const addressee = "Chủ tịch Ủy ban nhân dân tỉnh Kon Tum";

/** Merges an alliance into a new one on a day of October 2022, and lets the sweep follow. */
async function merge(from: string, id: string, day: number, ...others: string[]) {
  const predecessors = [from, ...others];
  const ending = await deps.registry.findOrganisations(predecessors);
  const organisations = [
    ...ending.map((one) => ({ ...one, until: `2022-10-${day - 1}` })),
    { ...ending[0], id, province: `Tỉnh ${id}`, predecessors, from: `2022-10-${day}` },
  ];
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  deps.setNow(`2022-10-${day}T03:00:00.000Z`);
  const transfer = await applyAllianceMergers(deps, createSweepSteps());
  await transfer(await deps.nominations.findMany([anId("n", 1)]));
}

async function mergeTwice() {
  await merge("lm-kon-tum", "lm-moi", 12);
  await merge("lm-moi", "lm-moi-hon", 14);
}

const viewer = async (id = "lan") => ({
  person: (await deps.registry.findPerson(id))!,
  seats: await deps.registry.listSeatsByPerson(id, "2022-10-14"),
});
const listTasks = async (kind: string, id?: string) =>
  (await loadTasks(deps, await viewer(id))).rows
    .flatMap(({ tasks }) => tasks)
    .flatMap((task) => (task.kind === kind ? [task.subject.id] : []));
const send = async (id: string) => deps.request(await viewer(), id, { fields: { how: "scan" } });

async function drawList(who: Parameters<typeof deps.request>[0], number: string, query = "") {
  const heading = { number, date: "10/10/2022", signer: "Trần Bình", signsAs: "own" };
  const fields = { ...heading, lines: "HTX Pô Kô" };
  const { headers } = await deps.request(who, `?commend=${season}${query}`, { fields });
  return headers!["location"]!.split("/").at(-1)!;
}

it("lets the successor finish a list that was out for signature", async () => {
  const id = await drawList("lan", "1");
  await mergeTwice();
  expect(await listTasks("unsignedList")).toEqual([id]);
  expect(await listTasks("unsignedList", "binh")).toEqual([]);
  await expect(deps.request("binh", id)).rejects.toMatchObject({ name: "NotFound" });
  expect(String((await deps.request(await viewer(), "")).body)).toContain(id);
  await deps.uploadScan(id, "submission-letter");
  expect((await send(id)).status).toBe(303);
  expect(await deps.submissions.listAnswers(id)).toHaveLength(1);
  expect(await listTasks("unsignedList")).toEqual([]);
});

it("lets the successor draw that list again in its own name", async () => {
  const old = await drawList("lan", "1");
  await mergeTwice();
  expect(parsePage(await deps.request(await viewer(), `?commend=${season}&draft=${old}`)).html).toContain(
    "HTX Pô Kô</textarea>",
  );
  const id = await drawList(await viewer(), "1", `&draft=${old}`);
  expect((await deps.submissions.find(old))?.state).toBe("replaced");
  expect(await listTasks("unsignedList")).toEqual([id]);
});

it("lets the successor send a drawn proposal, and asks it for the answer", async () => {
  const nomination = await deps.saveAtDispatch({ id: anId("n", 1) });
  const id = await deps.drawProposal("lan", nomination, { number: "1", addressee });
  await mergeTwice();
  const { links } = parsePage(await deps.request(await viewer(), id));
  const redraw = links.find(({ href }) => href.includes("draft="))!.href.split("?")[1]!;
  expect(parsePage(await deps.request(await viewer(), `?${redraw}`)).html).toContain(
    `value="${nomination.id}" checked`,
  );
  expect((await send(id)).status).toBe(303);
  expect(await listTasks("answer")).toEqual([id]);
});

it("asks the successor to confirm an award of a unit that ended before the merger", async () => {
  const unit = (await deps.registry.findOrganisation((await viewer("hoa")).seats[0]!.organisationId))!;
  await deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...unit, until: "2022-10-10" }] }));
  const id = anId("e", 1);
  await deps.earlierAwards.save({
    id,
    organisationId: unit.id,
    nomineeKind: "collective",
    nominee: unit.name,
    award: "COMMENDATION",
    year: 2021,
    number: "1/QĐ",
    date: "2021-12-01",
    issuer: "Cơ quan mẫu",
    files: [],
    state: "waiting",
    entered: { by: (await viewer("hoa")).person, at: deps.clock.now() },
    version: 0,
  });
  await mergeTwice();
  expect(await listTasks("earlierAward")).toEqual([id]);
});

it("gives an alliance's list of people to the successor's officer", async () => {
  const list = { id: anId("l", 1), ownerId: "lm-kon-tum" };
  const withList = { ...deps, peopleLists: { find: () => Promise.resolve(list) } as never };
  await mergeTwice();
  const { person, seats } = await viewer();
  const officerOf = (organisationId: string) => ({
    person,
    seats: [{ ...seats[0]!, role: "officer" as const, organisationId }],
  });
  expect((await loadOwnPeopleList(withList, officerOf("lm-moi-hon"), list.id)).list.ownerId).toBe("lm-moi-hon");
  await expect(loadOwnPeopleList(withList, officerOf("lm-gia-lai"), list.id)).rejects.toThrow();
});

async function askToCheckScores(allianceId: string) {
  const due = "2022-10-20T10:00:00.000Z";
  const lines = [{ criterion: sampleCriteria[0]!, self: { points: 55, reached: "72", evidence: "Sổ" } }];
  const scoreSheet = { at: deps.clock.now(), lines, check: { allianceId: "lm-kon-tum", due } };
  const beforeVote = { route: [{ name: "province-review" as const, secondsToAnswer: 1 }], current: 0 };
  const { id, dossierVersion } = await deps.saveAtDispatch({ id: anId("n", 2), allianceId, scoreSheet, ...beforeVote });
  await deps.tokenOf({
    purpose: "scores",
    subjectId: id,
    occasion: dossierVersion,
    role: "reviewer",
    organisationId: "lm-kon-tum",
    personId: "lan",
    email: (await viewer()).person.email,
    expires: due,
  });
  return id;
}

it("sends a cross-checker no link for the scores of an alliance that merges with hers", async () => {
  await askToCheckScores("lm-gia-lai");
  await merge("lm-kon-tum", "lm-moi", 12, "lm-gia-lai");
  expect((await viewer()).seats).toMatchObject([{ organisationId: "lm-moi" }]);
  expect([await listTasks("scores"), deps.mailedTokens("scores", "lan")]).toEqual([[], []]);
});

it("sends a cross-checker whose alliance has merged a link that works", async () => {
  const id = await askToCheckScores("lm-gia-lai");
  await mergeTwice();
  expect(await listTasks("scores")).toEqual([id]);
  const token = deps.mailedTokens("scores", "lan").at(-1) ?? "";
  expect((await resolveLink(deps, token, "scores")).outcome).toBe("live");
});

it("moves the terms that begin after the merger, each with its own days", async () => {
  const terms = [
    { from: "2022-10-20", until: "2022-10-21" },
    { from: "2022-10-25", until: "2022-10-26" },
  ];
  const roles = terms.map((days) => ({ role: "reviewer", organisationId: "lm-kon-tum", personId: "binh", ...days }));
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await mergeTwice();
  const listOffices = async (day: number) =>
    (await deps.registry.listSeatsByPerson("binh", `2022-10-${day}`))
      .map(({ organisationId }) => organisationId)
      .filter((id) => ["lm-kon-tum", "lm-moi", "lm-moi-hon"].includes(id));
  expect(await Promise.all([19, 20, 22, 26, 27].map(listOffices))).toEqual([
    [],
    ["lm-moi-hon"],
    [],
    ["lm-moi-hon"],
    [],
  ]);
});

it("tells the holder of such a term when it begins, and not that she continues", async () => {
  const roles = [{ role: "reviewer", organisationId: "lm-kon-tum", personId: "binh", from: "2022-10-20" }];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await merge("lm-kon-tum", "lm-moi", 12);
  const read = (id: string) => deps.mails.find(({ to }) => to.personId === id)?.text.replaceAll("\n", " ");
  expect(read("binh")).toContain("vẫn bắt đầu từ ngày 20/10/2022");
  expect(read("binh")).not.toContain("tiếp tục");
  expect(read("lan")).toContain("tiếp tục thẩm định");
});
