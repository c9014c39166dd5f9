// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { aPerson, buildPeopleWorkbook, peopleListDriver } from "./people-list-fixture.ts";

let deps: StoredFixture;
let lists: ReturnType<typeof peopleListDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  lists = peopleListDriver(deps);
  const medal = { organisationId: "htx-po-ko", award: "MEDAL_COOP", year: 2019 };
  await deps.registry.recordAwards([{ ...medal, nominee: "Y Bạc" }]);
});
afterEach(() => deps.close());

const loadNominations = async (owner = "htx-po-ko") => {
  const all = [];
  let cursor: string | undefined;
  do {
    const page = await deps.nominations.listByOwner(owner, cursor);
    all.push(...page.items);
    cursor = page.next;
  } while (cursor !== undefined);
  return all;
};
/**
 * Returns the rows of the page's error table: cell address, cell content and the correction needed.
 */
const errorRows = (page: { readonly html: string }) =>
  parse(page.html)
    .querySelectorAll("tbody tr")
    .map((row) => row.querySelectorAll("th, td").map((cell) => cell.textContent));

describe("nominating people from a spreadsheet", () => {
  it("warns only of namesakes who are on the list", async () => {
    const namesakes = [aPerson(1), { ...aPerson(1), position: "Kế toán", whichPerson: "Người khác" }];
    const first = await lists.upload("hoa", namesakes);
    expect((await lists.request("hoa", first.location)).html).toContain("Có người trùng họ tên");
    await lists.request("hoa", first.location, {});
    await lists.request("hoa", first.location);

    const second = await lists.upload("hoa", [aPerson(2)]);

    expect((await lists.request("hoa", second.location)).html).not.toContain("Có người trùng họ tên");
  });

  it("creates exactly one ordinary draft for each person", async () => {
    const sent = await lists.upload("hoa", [
      aPerson(1),
      { ...aPerson(2), nomineeName: "  Y  Hoa ".normalize("NFD"), earlierAwards: "'=Bằng khen" },
    ]);
    expect(sent.status).toBe(303);
    expect((await lists.request("hoa", sent.location)).headings[0]).toBe("Danh sách có 2 người");
    expect(await loadNominations()).toEqual([]);

    await Promise.all([1, 2].map(() => lists.request("hoa", sent.location, {})));
    const pages = await Promise.all([1, 2].map(() => lists.request("hoa", sent.location)));
    expect(pages.map(({ headings }) => headings[0])).toEqual(["Đã lập 2 hồ sơ", "Đã lập 2 hồ sơ"]);
    const drafts = await loadNominations();
    expect(drafts).toHaveLength(2);
    expect(drafts.find(({ nominee }) => nominee.name === "Y Hoa")).toMatchObject({
      state: "draft",
      award: "MEDAL_COOP",
      seasonId: "nam-2022",
      allianceId: "lm-kon-tum",
      ownerId: "htx-po-ko",
      earlierAwards: "=Bằng khen",
      eventCount: 1,
      nominee: { kind: "individual", position: "Giám đốc HTX nông nghiệp Pô Kô" },
    });

    // Edits made in the meantime are preserved.
    const [draft] = drafts;
    const form = new URLSearchParams({ achievements: "Sửa lại" });
    await describeNomination(
      deps,
      aSignedInRequest(signedInAs("hoa"), { method: "POST", params: { id: draft!.id }, form }),
    );
    await lists.request("hoa", sent.location, {});
    await lists.request("hoa", sent.location);
    expect(await deps.nominations.find(draft!.id)).toMatchObject({ achievements: "Sửa lại" });
  });

  it("gives each draft the merit line of its row, and names one that is too long", async () => {
    const long = await lists.upload("hoa", [{ ...aPerson(1), merit: "a".repeat(201) }]);
    expect(errorRows(long)).toEqual([["E2", expect.any(String), expect.stringContaining("201")]]);
    const people = [{ ...aPerson(1), merit: "có sáng kiến tưới tiết kiệm." }, aPerson(2)];
    const { location } = await lists.upload("hoa", people);
    expect((await lists.request("hoa", location)).text).toContain("Có sáng kiến tưới tiết kiệm");
    await lists.request("hoa", location, {});
    await lists.request("hoa", location);
    const merits = (await loadNominations()).map(({ merit }) => merit);
    expect(merits.toSorted()).toEqual(["Có sáng kiến tưới tiết kiệm", undefined]);
  });

  it("takes two spellings of a name for one person", async () => {
    const names = [
      "Tô Thị Thúy",
      "Tô Thị Thuý",
      "Đàm Đô",
      "Ðàm Ðô",
      "H’Yến",
      "H'Yến",
      "Tô Lan",
      "Bà Tô Lan",
      "Tô Thị Thùy",
    ];
    const page = await lists.upload(
      "hoa",
      names.map((nomineeName) => ({ ...aPerson(1), nomineeName })),
    );
    expect(errorRows(page).map(([cell]) => cell)).toEqual(["A3", "A5", "A7", "A9"]);
  });

  it("shows on the preview what was converted and skipped", async () => {
    const { location } = await lists.upload("hoa", [
      { ...aPerson(1), nomineeName: "NguyÔn ThÞ Hång §µo" },
      { nomineeName: "Tổng cộng: 1 người" },
    ]);
    const notices = (await lists.request("hoa", location)).statuses.join();
    expect(notices).toContain("A2 “Nguyễn Thị Hồng Đào”");
    expect(notices).toContain("3 “Tổng cộng: 1 người”");
  });

  it("rejects the whole sheet and names each invalid cell by its address", async () => {
    const first = (await lists.upload("hoa", [aPerson(1)])).location;
    await lists.request("hoa", first, {});
    await lists.request("hoa", first);
    const page = await lists.upload("hoa", [
      aPerson(2),
      { ...aPerson(3), position: "" },
      { ...aPerson(4), nomineeName: "", achievements: "a".repeat(8001) },
      { ...aPerson(5), nomineeName: "Y Bạc" },
      { ...aPerson(2), nomineeName: "NGUYỄN thị Lụa 2" },
      aPerson(1),
      { ...aPerson(6), achievements: 0 },
    ]);
    expect(page.status).toBe(422);
    expect(errorRows(page).map(([cell, found]) => [cell, found?.slice(0, 20)])).toEqual([
      ["B3", "(trống)"],
      ["A4", "(trống)"],
      ["C4", "a".repeat(20)],
      ["A5", "Y Bạc"],
      ["A6", "NGUYỄN thị Lụa 2"],
      ["A7", "Nguyễn Thị Lụa 1"],
    ]);
    expect(errorRows(page).map(([, , right]) => right)).toEqual([
      expect.stringContaining("Điền chức vụ"),
      expect.stringContaining("Điền tên"),
      expect.stringContaining("tối đa 8000"),
      expect.stringContaining("đã được tặng năm 2019"),
      expect.stringContaining("hàng 2"),
      expect.stringContaining("đã đề nghị"),
    ]);
    expect(await loadNominations()).toHaveLength(1);
  });

  it("rejects a workbook that was cut short, and says why", async () => {
    const file = await buildPeopleWorkbook([aPerson(1)]);
    const page = await withoutWrites(deps, () => lists.upload("hoa", file.subarray(0, 500)));
    expect(page.status).toBe(422);
    expect(page.alerts.join()).not.toBe("");
  });

  it("is outdated once a namesake of one of its people has been nominated", async () => {
    const one = await lists.upload("hoa", [aPerson(1)]);
    const other = await lists.upload("hoa", [{ ...aPerson(1), position: "Kế toán" }]);
    await deps.holdIndexes();
    await lists.request("hoa", one.location, {});
    await lists.request("hoa", one.location);
    expect((await lists.request("hoa", other.location, {})).status).toBe(409);
  });

  it("revalidates the list when the drafts are created", async () => {
    const [one, other] = [await lists.upload("hoa", [aPerson(1)]), await lists.upload("hoa", [aPerson(1)])];
    await lists.request("hoa", one.location, {});
    await lists.request("hoa", one.location);
    const late = await lists.request("hoa", other.location, {});
    expect([late.status, late.statuses.join()]).toEqual([409, expect.stringContaining("Chưa có")]);
    const third = await lists.upload("hoa", [aPerson(2)]);
    deps.setNow("2023-01-10T02:00:00.000Z");
    expect((await lists.request("hoa", third.location, {})).status).toBe(409);
    expect((await lists.upload("hoa", [aPerson(3)])).text).toContain("31/12/2022");
    expect(await loadNominations()).toHaveLength(1);
  });

  it("accepts people with the same name and warns the officer", async () => {
    const row = { ...aPerson(1), position: "Kế toán HTX Pô Kô" };
    const { location } = await lists.upload("hoa", [aPerson(1), row]);
    expect((await lists.request("hoa", location)).statuses.join()).toContain("Nguyễn Thị Lụa 1");
  });

  it("does not push other work off the officer's list, however long the lists are", async () => {
    const createdAt = "2022-10-01T03:00:00.000Z";
    const older = aDraft({ id: anId("n", 7), createdAt });
    await deps.nominations.save({ after: older, events: [] });
    const locations = [];
    for (const [index, from] of [0, 100].entries()) {
      deps.setNow(`2022-10-1${index}T03:00:00.000Z`);
      const people = Array.from({ length: 60 }, (_, number) => aPerson(from + number));
      const { location } = await lists.upload("hoa", people);
      await lists.request("hoa", location, {});
      await lists.request("hoa", location);
      locations.push(location);
    }
    const last = (await loadNominations()).filter(({ listId }) => listId !== undefined).at(-1)!;
    const holder = { role: "officer", organisationId: "htx-po-ko" } as const;
    const returned = { ...last, holder, state: "returned" as const, dossierVersion: 1 };
    await deps.nominations.save({ before: last, after: returned, events: [] });
    const page = parsePage(await listNominations(deps, aSignedInRequest(signedInAs("hoa"))));
    expect(page.text).toContain("Có 4 việc cần ông/bà làm tiếp");
    const rows = page.links.filter(({ href }) => /^\/nominations\/(?:lists|n-)/u.test(href));
    expect(rows.map(({ href }) => href)).toEqual([
      `/nominations/${last.id}`,
      ...locations.toReversed(),
      `/nominations/${older.id}`,
    ]);
  });

  it("creates 500 drafts, and none if one row is invalid", async () => {
    const many = Array.from({ length: 500 }, (_, index) => aPerson(index));
    const wrong = await lists.upload("hoa", many.with(498, { ...aPerson(498), position: "" }));
    expect(errorRows(wrong).map(([cell]) => cell)).toEqual(["B500"]);
    expect(await loadNominations()).toEqual([]);
    const { location } = await lists.upload("hoa", many);
    await lists.request("hoa", location, {});
    const page = await lists.request("hoa", location);
    expect(page.headings[0]).toBe("Đã lập 500 hồ sơ");
    expect(await loadNominations()).toHaveLength(500);
  });

  it("resumes after an interruption", async () => {
    const { location } = await lists.upload(
      "hoa",
      Array.from({ length: 60 }, (_, index) => aPerson(index)),
    );
    await lists.request("hoa", location, {});
    const { save } = deps.nominations;
    let remainingSaves = 50;
    const failing = peopleListDriver({
      ...deps,
      nominations: {
        ...deps.nominations,
        save: (change) => ((remainingSaves -= 1) < 0 ? Promise.reject(new Error("away")) : save(change)),
      },
    });
    await expect(failing.request("hoa", location)).rejects.toThrow("away");
    expect((await loadNominations()).length).toBe(50);
    expect((await lists.request("hoa", location)).headings[0]).toBe("Đã lập 60 hồ sơ");
    expect(new Set((await loadNominations()).map(({ nominee }) => nominee.name)).size).toBe(60);
  });

  it("is limited to officers and to individual awards", async () => {
    await expect(lists.open("lan")).rejects.toMatchObject({ name: "Forbidden" });
    const flag = new URLSearchParams({ season: "nam-2022", award: "FLAG_VCA" });
    await expect(lists.open("hoa", undefined, flag)).rejects.toMatchObject({ name: "NotFound" });
    const { location } = await lists.upload("hoa", [aPerson(1)]);
    await expect(lists.request("khac", location)).rejects.toMatchObject({ name: "NotFound" });
    await expect(lists.request("hoa", "/nominations/lists/x")).rejects.toMatchObject({
      name: "NotFound",
    });
  });

  it("accepts the format of the downloadable template", async () => {
    const { body } = await lists.open("hoa", "/nominations/lists/sheet.xlsx");
    const empty = Buffer.from(body);
    expect(await readSpreadsheet(empty)).toMatchObject({ rows: [{ cells: { length: 7 } }] });
    expect((await lists.upload("hoa", empty)).alerts.join()).toContain("không có ai");
  });
});

it("asks who is meant if only the name matches a draft for another certificate of merit", async () => {
  const name = "Lê Văn An";
  const nominee = { kind: "individual", name, organisationId: "htx-po-ko" } as const;
  const after = aDraft({ award: "MERIT_BCH", nominee: { ...nominee, position: "Thủ kho" } });
  await deps.nominations.save({ after, events: [] });
  const merit = new URLSearchParams({ season: "nam-2022", award: "MERIT_CHAIR" });
  const row = { ...aPerson(1), nomineeName: name };
  const asked = await lists.upload("hoa", [row], merit);
  expect([asked.status, asked.text]).toEqual([422, expect.stringContaining("Chưa rõ đây là ai")]);
  expect((await lists.upload("hoa", [row])).status).toBe(303);
  expect((await lists.upload("hoa", [{ ...row, position: "Thủ kho" }], merit)).status).toBe(303);

  const csv = `Họ và tên,Chức vụ,Thành tích,"Nếu trùng tên, là ai"\n${name},Kế toán,Tốt,Người khác\n`;
  const { location } = await lists.upload("hoa", Buffer.from(csv), merit);
  await lists.request("hoa", location, {});
  await lists.request("hoa", location);
  const created = (await loadNominations()).find(({ award }) => award === "MERIT_CHAIR");
  expect(created?.nominee.namesake).toBe("Kế toán");
});
