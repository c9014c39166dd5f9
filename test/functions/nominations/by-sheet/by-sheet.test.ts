import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readTable } from "../../../../functions/adapters/spreadsheets/read-table.ts";
import { describeNomination } from "../../../../functions/nominations/describe/describe-nomination.ts";
import { listNominations } from "../../../../functions/nominations/list/list-nominations.ts";
import { aDraft } from "../../../support/a-nomination.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";
import { aPerson, peopleListsOf } from "./a-people-sheet.ts";

let world: StoredWorld;
let lists: ReturnType<typeof peopleListsOf>;
beforeEach(async () => {
  world = await storedWorld();
  lists = peopleListsOf(world);
  const medal = { organisationId: "htx-po-ko", award: "MEDAL_COOP", year: 2019 };
  await world.registry.rememberAwards([{ ...medal, nominee: "Y Bạc" }]);
});
afterEach(() => world.close());

const nominated = async (owner = "htx-po-ko") => {
  const all = [];
  let cursor: string | undefined;
  do {
    const page = await world.nominations.ofOwner(owner, cursor);
    all.push(...page.items);
    cursor = page.next;
  } while (cursor !== undefined);
  return all;
};
/** The cells of the page that need a correction, with what stands there. */
const wrongIn = (page: { readonly html: string }) =>
  parse(page.html)
    .querySelectorAll("tbody tr")
    .map((row) => row.querySelectorAll("th, td").map((cell) => cell.textContent));

describe("people who are nominated by one spreadsheet", () => {
  it("get a draft each, once, that looks like any other", async () => {
    const sent = await lists.send("hoa", [
      aPerson(1),
      { ...aPerson(2), nomineeName: "  Y  Hoa ".normalize("NFD"), earlierAwards: "'=Bằng khen" },
    ]);
    expect(sent.status).toBe(303);
    expect((await lists.look("hoa", sent.location)).headings[0]).toBe("Danh sách có 2 người");
    expect(await nominated()).toEqual([]);

    await Promise.all([1, 2].map(() => lists.look("hoa", sent.location, {})));
    const pages = await Promise.all([1, 2].map(() => lists.look("hoa", sent.location)));
    expect(pages.map(({ headings }) => headings[0])).toEqual(["Đã lập 2 hồ sơ", "Đã lập 2 hồ sơ"]);
    const drafts = await nominated();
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

    // What somebody changed meanwhile stays.
    const [draft] = drafts;
    const form = new URLSearchParams({ achievements: "Sửa lại" });
    await describeNomination(world)(
      visitBy(signedIn("hoa"), { method: "POST", params: { id: draft!.id }, form }),
    );
    await lists.look("hoa", sent.location, {});
    await lists.look("hoa", sent.location);
    expect(await world.nominations.find(draft!.id)).toMatchObject({ achievements: "Sửa lại" });
  });

  it("are refused together, each wrong cell by its address", async () => {
    const first = (await lists.send("hoa", [aPerson(1)])).location;
    await lists.look("hoa", first, {});
    await lists.look("hoa", first);
    const page = await lists.send("hoa", [
      aPerson(2),
      { ...aPerson(3), position: "" },
      { ...aPerson(4), nomineeName: "", achievements: "a".repeat(8001) },
      { ...aPerson(5), nomineeName: "Y Bạc" },
      { ...aPerson(2), nomineeName: "NGUYỄN thị Lụa 2" },
      aPerson(1),
      { ...aPerson(6), achievements: 0 },
    ]);
    expect(page.status).toBe(422);
    expect(wrongIn(page).map(([cell, found]) => [cell, found?.slice(0, 20)])).toEqual([
      ["B3", "(trống)"],
      ["A4", "(trống)"],
      ["C4", "a".repeat(20)],
      ["A5", "Y Bạc"],
      ["A6", "NGUYỄN thị Lụa 2"],
      ["A7", "Nguyễn Thị Lụa 1"],
    ]);
    expect(wrongIn(page).map(([, , right]) => right)).toEqual([
      expect.stringContaining("Điền chức vụ"),
      expect.stringContaining("Điền tên"),
      expect.stringContaining("tối đa 8000"),
      expect.stringContaining("đã được tặng năm 2019"),
      expect.stringContaining("hàng 2"),
      expect.stringContaining("đã đề nghị"),
    ]);
    expect(await nominated()).toHaveLength(1);
  });

  it("are held against what is true when they are to be nominated", async () => {
    const [one, other] = [
      await lists.send("hoa", [aPerson(1)]),
      await lists.send("hoa", [aPerson(1)]),
    ];
    await lists.look("hoa", one.location, {});
    await lists.look("hoa", one.location);
    const late = await lists.look("hoa", other.location, {});
    expect([late.status, late.statuses.join()]).toEqual([409, expect.stringContaining("Chưa có")]);
    const third = await lists.send("hoa", [aPerson(2)]);
    world.setNow("2023-01-10T02:00:00.000Z");
    expect((await lists.look("hoa", third.location, {})).status).toBe(409);
    expect((await lists.send("hoa", [aPerson(3)])).text).toContain("31/12/2022");
    expect(await nominated()).toHaveLength(1);
  });

  it("may share a name, of which their officer is told", async () => {
    const row = { ...aPerson(1), position: "Kế toán HTX Pô Kô" };
    const { location } = await lists.send("hoa", [aPerson(1), row]);
    expect((await lists.look("hoa", location)).statuses.join()).toContain("Nguyễn Thị Lụa 1");
  });

  it("hide nothing else from their officer, however many they are", async () => {
    const createdAt = "2022-10-01T03:00:00.000Z";
    const older = aDraft({ id: anId("n", 7), createdAt });
    await world.nominations.save({ after: older, events: [] });
    const locations = [];
    for (const [at, from] of [0, 100].entries()) {
      world.setNow(`2022-10-1${at}T03:00:00.000Z`);
      const people = Array.from({ length: 60 }, (_, number) => aPerson(from + number));
      const { location } = await lists.send("hoa", people);
      await lists.look("hoa", location, {});
      await lists.look("hoa", location);
      locations.push(location);
    }
    const last = (await nominated()).filter(({ listId }) => listId !== undefined).at(-1)!;
    const holder = { role: "officer", organisationId: "htx-po-ko" } as const;
    const returned = { ...last, holder, state: "returned" as const, dossierVersion: 1 };
    await world.nominations.save({ before: last, after: returned, events: [] });
    const page = pageOf(await listNominations(world)(visitBy(signedIn("hoa"))));
    expect(page.text).toContain("Có 4 việc cần ông/bà làm tiếp");
    const rows = page.links.filter(({ href }) => /^\/nominations\/(?:lists|n-)/u.test(href));
    expect(rows.map(({ href }) => href)).toEqual([
      `/nominations/${last.id}`,
      ...locations.toReversed(),
      `/nominations/${older.id}`,
    ]);
  });

  it("are 500 within 20 s, and none when one row of them is wrong", async () => {
    const many = Array.from({ length: 500 }, (_, at) => aPerson(at));
    const wrong = await lists.send("hoa", many.with(498, { ...aPerson(498), position: "" }));
    expect(wrongIn(wrong).map(([cell]) => cell)).toEqual(["B500"]);
    expect(await nominated()).toEqual([]);
    const begun = performance.now();
    const { location } = await lists.send("hoa", many);
    await lists.look("hoa", location, {});
    const page = await lists.look("hoa", location);
    expect(performance.now() - begun).toBeLessThan(20_000);
    expect(page.headings[0]).toBe("Đã lập 500 hồ sơ");
    expect(await nominated()).toHaveLength(500);
  });

  it("go on where they were cut off", async () => {
    const { location } = await lists.send(
      "hoa",
      Array.from({ length: 60 }, (_, at) => aPerson(at)),
    );
    await lists.look("hoa", location, {});
    const { save } = world.nominations;
    let left = 50;
    const failing = peopleListsOf({
      ...world,
      nominations: {
        ...world.nominations,
        save: (change) => ((left -= 1) < 0 ? Promise.reject(new Error("away")) : save(change)),
      },
    });
    await expect(failing.look("hoa", location)).rejects.toThrow("away");
    expect((await nominated()).length).toBe(50);
    expect((await lists.look("hoa", location)).headings[0]).toBe("Đã lập 60 hồ sơ");
    expect(new Set((await nominated()).map(({ nominee }) => nominee.name)).size).toBe(60);
  });

  it("are for officers, and for awards that people get", async () => {
    await expect(lists.open("lan")).rejects.toMatchObject({ name: "Forbidden" });
    const flag = new URLSearchParams({ season: "nam-2022", award: "FLAG_VCA" });
    await expect(lists.open("hoa", undefined, flag)).rejects.toMatchObject({ name: "NotFound" });
    const { location } = await lists.send("hoa", [aPerson(1)]);
    await expect(lists.look("khac", location)).rejects.toMatchObject({ name: "NotFound" });
    await expect(lists.look("hoa", "/nominations/lists/x")).rejects.toMatchObject({
      name: "NotFound",
    });
  });

  it("come in the sheet that the page gives", async () => {
    const { body } = await lists.open("hoa", "/nominations/lists/sheet.xlsx");
    const empty = Buffer.from(body);
    expect(await readTable(empty)).toMatchObject({ rows: [{ cells: { length: 4 } }] });
    expect((await lists.send("hoa", empty)).alerts.join()).toContain("không có ai");
  });
});
