// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nominatePeople } from "#functions/nominations/people-list/nominate-people.handler.ts";
import { uploadPeopleList } from "#functions/nominations/people-list/upload-people-list.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { buildPeopleWorkbook, type PersonRow } from "#test/functions/nominations/people-list/people-list-fixture.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { paperSeason } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const medal = "MEDAL_COOP_PAPER";
const name = "Bùi Văn Kiên";
const meter = inProcessReadMeter();

let deps: SubmissionFixture;
let number: number;
beforeEach(async () => {
  deps = await submissionFixture(meter.through);
  number = 0;
  await deps.registry.saveEdit({ seasons: [paperSeason] }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
});
afterEach(() => deps.close());

type Fields = [string, string][];

async function draw(query: string, fields: Fields, file?: Uint8Array) {
  number += 1;
  const heading = {
    addressee: "Liên minh",
    date: "10/10/2022",
    signer: "Trần Bình",
    signsAs: "own",
    number: String(number),
  };
  const posted = { fields: [...Object.entries(heading), ...fields], ...(file && { file }) };
  const page = parsePage(await deps.request("lan", query, posted));
  return { ...page, id: page.location?.split("/").at(-1) };
}

const listQuery = `?commend=${paperSeason.id}&award=${medal}`;
const drawList = (lines: string, answers: Fields = []) => draw(listQuery, [["lines", lines], ...answers]);

async function file(id: string | undefined) {
  await deps.uploadScan(id!, "submission-letter");
  await deps.request("lan", id!, { fields: { how: "scan" } });
  return (await deps.submissions.find(id!))!;
}

const listMarks = async (id: string | undefined) =>
  (await deps.submissions.find(id!))!.entries.map(({ nominee }) => nominee?.namesake);

const record = (organisationId: string, award = "MEDAL_COOP", nominee = name) =>
  deps.importRegistryFile(RegistryFile.parse({ pastAwards: [{ organisationId, award, nominee, year: 2015 }] }));

function saveDossier(index: number, organisationId: string, more: Partial<Nomination> = {}) {
  const nominee = { kind: "individual", name, position: "Giám đốc", organisationId } as const;
  return deps.saveAtDispatch({ id: anId("n", index), award: medal, ownerId: organisationId, nominee, ...more });
}

/** HTX khác becomes HTX Đoàn Kết. */
async function mergeUnit() {
  const ended = { ...(await deps.registry.findOrganisation("htx-khac"))!, until: "2022-09-30" };
  const successor = {
    ...ended,
    id: "htx-moi",
    name: "HTX Đoàn Kết",
    from: "2022-10-01",
    until: undefined,
    predecessors: [ended.id],
  };
  await deps.importRegistryFile(RegistryFile.parse({ organisations: [ended, successor] }));
}

const dossiersQuery = `?alliance=lm-kon-tum&season=${paperSeason.id}&kind=proposal&to=national`;

async function readTick(id: string, query = dossiersQuery) {
  const { html, text } = parsePage(await deps.request("lan", query));
  return { text, isTicked: new RegExp(`value="${id}"[^>]*checked`, "u").test(html) };
}

function anOfficerOf(organisationId: string) {
  const { person, seats } = signedInAs("hoa");
  return { person, seats: [{ ...seats[0]!, organisationId }] };
}

async function uploadPeople(season: string, row: PersonRow = {}, organisationId = "lm-kon-tum") {
  const form = new URLSearchParams({ season, award: season === paperSeason.id ? medal : "MEDAL_COOP" });
  const bytes = await buildPeopleWorkbook([
    { nomineeName: name, position: "Giám đốc HTX", achievements: "Tốt.", ...row },
  ]);
  const request = aSignedInRequest(anOfficerOf(organisationId), { method: "POST", form });
  const readUpload = () => Promise.resolve({ outcome: "read", bytes, fields: form } as const);
  return parsePage(await uploadPeopleList(deps, { ...request, readUpload }));
}

describe.each<[string, () => Promise<unknown>, string]>([
  ["in the register", () => record("htx-po-ko"), "trong sổ khen thưởng, năm 2015"],
  ["on a sent list", async () => file((await drawList(`${name}; htx-po-ko; Giám đốc`)).id), "đang chờ trả lời"],
  [
    "decided here",
    () =>
      saveDossier(1, "htx-po-ko", { seasonId: "nam-2022", award: "MEDAL_COOP", state: "closed", ending: "decided" }),
    "đã có hồ sơ",
  ],
  ["in a dossier", () => saveDossier(1, "htx-po-ko"), "đã có hồ sơ"],
])("a medal %s", (_, give, where) => {
  it("stops its holder on every route, and lets a namesake pass on her answer", async () => {
    await give();
    const holder = new RegExp(`${name} \\(HTX Pô Kô\\)[^.]*${where}`, "u");

    for (const unit of ["htx-po-ko", "htx-khac", "Cá nhân ngoài danh bạ"])
      expect((await withoutWrites(deps, () => drawList(`${name}; ${unit}; Chủ tịch`))).text).toMatch(holder);
    expect((await drawList(`${name} (Người đầu tiên); htx-po-ko; Chủ tịch`)).text).toMatch(holder);
    for (const season of [paperSeason.id, "nam-2022"])
      expect((await withoutWrites(deps, () => uploadPeople(season))).text).toMatch(holder);

    for (const season of [paperSeason.id, "nam-2022"]) {
      const { location } = await uploadPeople(season, { whichPerson: "Người khác" });
      const people = await deps.peopleLists.listPeople(location!.split("/").at(-1)!);
      expect(people.map(({ namesake }) => namesake)).toEqual([undefined]);
    }
    const { id } = await drawList(`${name} (Người khác); htx-khac; Chủ tịch\n${name} (Người khác); htx-po-ko; Lái xe`);
    expect(new Set(await listMarks(id))).toEqual(new Set([undefined, "Lái xe"]));
    expect(parsePage(await deps.request("lan", id!)).text).toMatch(holder);
    expect((await file(id)).state).toBe("issued");

    const dossier = await saveDossier(2, "htx-kon-tum");
    expect(await readTick(dossier.id)).toEqual({ isTicked: false, text: expect.stringMatching(holder) });
  });
});

it("shows a national season's dossier to its own alliance alone", async () => {
  await saveDossier(1, "htx-po-ko", { seasonId: "nam-2022", award: "MEDAL_COOP" });

  expect((await uploadPeople("nam-2022")).text).toContain(`${name} (HTX Pô Kô) đã có hồ sơ`);
  for (const unit of ["htx-khac", "lm-gia-lai"]) expect((await uploadPeople("nam-2022", {}, unit)).status).toBe(303);
});

it("names every holder of a name", async () => {
  for (const unit of ["htx-po-ko", "htx-kon-tum", "htx-gia-lai"]) await record(unit);

  const { text } = await drawList(`${name}; htx-khac; Chủ tịch`);
  expect(["Pô Kô", "kon-tum", "gia-lai"].map((unit) => text.includes(`(HTX ${unit})`))).toEqual([true, true, false]);
});

it("offers the answer that keeps a namesake's earlier awards in her unit", async () => {
  await record("htx-po-ko");
  await record("htx-khac", "MERIT_CHAIR");

  expect((await drawList(`${name}; htx-khac; Chủ tịch`)).text).toMatch(
    /\(Người đầu tiên\)” nếu .* “\(Người khác\)” nếu/u,
  );
  const { id } = await drawList(`${name} (Người đầu tiên); htx-khac; Chủ tịch`);
  expect([await listMarks(id), (await file(id)).state]).toEqual([[undefined], "issued"]);
});

it("does not take a sent list's answer again, even after a merger", async () => {
  await record("htx-po-ko");
  const drawIn = (unit: string) => drawList(`${name} (Người khác); ${unit}; Chủ tịch`);
  await file((await drawIn("HTX khác")).id);

  expect((await drawIn("HTX khác")).text).toContain("người mới phải có chức vụ khác");
  await mergeUnit();
  expect((await drawIn("HTX Đoàn Kết")).text).toContain("người mới phải có chức vụ khác");
});

it("offers an alliance's known namesake her mark as the answer", async () => {
  await record("htx-po-ko");
  const nominee = {
    kind: "individual",
    name,
    position: "Lái xe",
    namesake: "Lái xe",
    organisationId: "lm-kon-tum",
  } as const;
  await saveDossier(1, "lm-kon-tum", { award: "COMMENDATION", nominee });

  expect((await uploadPeople(paperSeason.id, { position: "Lái xe" })).text).toContain("“Lái xe” nếu đây là");
  expect((await uploadPeople(paperSeason.id, { position: "Lái xe", whichPerson: "Lái xe" })).status).toBe(303);
});

it("does not file a line whose holder appeared later, on another line's answer", async () => {
  const { id } = await drawList(`${name}; htx-khac; Chủ tịch\n${name} (Người khác); htx-kon-tum; Lái xe`);
  await record("htx-po-ko");

  expect((await file(id)).state).toBe("drawn");
});

it.each([
  ["drafted", {}],
  ["submitted", { whichPerson: "Người khác" }],
])("leaves a list of people %s if a holder appears after its drafting, with the answer %o", async (state, answer) => {
  const list = (await uploadPeople("nam-2022", answer)).location!.split("/").at(-1)!;
  const ask = (method: "GET" | "POST") =>
    nominatePeople(deps, aSignedInRequest(anOfficerOf("lm-kon-tum"), { method, params: { list } }));
  await ask("POST");
  await ask("GET");
  const papers = (["submission-letter", "achievement-report"] as const).map((slot) => anAcceptedFile(list, slot));
  await deps.peopleLists.save((await deps.peopleLists.find(list))!, papers);
  await file((await drawList(`${name}; htx-po-ko; Giám đốc`)).id);

  const { text } = parsePage(await ask("POST"));
  expect((await deps.peopleLists.find(list))!.state).toBe(state);
  expect(text.includes(`${name} (HTX Pô Kô) đã có trong văn bản`)).toBe(state === "drafted");
});

it("files only one of two lists that name one man at the same instant", async () => {
  const ids = [
    (await drawList(`${name}; htx-khac; Chủ tịch`)).id!,
    (await drawList(`${name}; htx-po-ko; Kế toán`)).id!,
  ];
  for (const id of ids) await deps.uploadScan(id, "submission-letter");

  await Promise.all(ids.map((id) => deps.request("lan", id, { fields: { how: "scan" } })));
  const papers = await Promise.all(ids.map((id) => deps.submissions.find(id)));
  expect(papers.map((paper) => paper?.state).toSorted()).toEqual(["drawn", "issued"]);
});

it("describes a sent and an unsent paper each by its own state", async () => {
  await file((await drawList(`${name}; htx-khac; Chủ tịch`)).id);
  await drawList("Lê Thị Mơ; htx-khac; Kế toán");

  const { html } = parsePage(await deps.request("lan", ""));
  expect(new Set(html.match(/class="task-title" aria-describedby="[^"]+"/gu)).size).toBe(2);
});

it("keeps a ticked namesake when a paper is drawn again", async () => {
  await record("htx-po-ko");
  const dossier = await saveDossier(1, "htx-khac");
  const { id } = await draw(dossiersQuery, [["listed", dossier.id]]);

  expect((await readTick(dossier.id, `${dossiersQuery}&draft=${id}`)).isTicked).toBe(true);
});

it("asks about unknown units and namesakes in one pass", async () => {
  await record("htx-po-ko");
  await record("htx-po-ko", "MEDAL_COOP", "Lê Thị Mơ");

  const { text } = await drawList(`${name}; htx-khac; Chủ tịch\nLê Thị Mơ; HTX Sao Mai; Kế toán`);
  for (const asked of ["“HTX Sao Mai” là đơn vị nào", `Trùng tên: ${name}`, "Trùng tên: Lê Thị Mơ"])
    expect(text).toContain(asked);
});

it("offers only the successor under a merged unit's name, and finds its sent line there", async () => {
  const lines = `${name}; HTX khác; Chủ tịch`;
  await file((await drawList(lines)).id);
  await mergeUnit();

  const { html, text } = await drawList(lines);
  expect([text.includes("HTX khác đã sáp nhập vào đơn vị này"), html.includes('value="individual"')]).toEqual([
    true,
    false,
  ]);
  const [field] = /unit-[\da-f]{12}/u.exec(html)!;
  expect((await drawList(lines, [[field, "unit:htx-moi"]])).text).toMatch(
    /\(HTX khác\) đã có trong văn bản .* Xin xóa dòng này/u,
  );
});

it("asks nothing about the years of service", async () => {
  const csv = `Họ và tên;Đơn vị;Chức vụ;Số năm công tác\n${name};HTX khác;Chủ tịch;22\nLê Thị Mơ;HTX khác;Kế toán;15 năm`;
  const { html, text } = await draw(listQuery, [], Buffer.from(csv));

  expect([text.includes(`${name}; HTX khác; Chủ tịch`), html.includes('name="keep')]).toEqual([true, false]);
});

it("reads 400 names' unsent page with one request for each name and unit, and 20 more", async () => {
  const words = "An Ba Cao Dung Giang Hoa Khoa Lam Mai Nam Oanh Phong Quang Sen Tam Uy Vinh Xuan Yen Thu".split(" ");
  const units = ["htx-po-ko", "htx-khac", "htx-kon-tum"];
  const names = words.flatMap((middle) => words.map((last) => `Lê ${middle} ${last}`));
  const { id } = await drawList(names.map((one, index) => `${one}; ${units[index % 3]}; Kế toán`).join("\n"));

  const { requests } = await meter.measure(() => withRequestCache(() => deps.request("lan", id!)));
  expect(requests).toBeLessThanOrEqual(names.length + units.length + 20);
});
