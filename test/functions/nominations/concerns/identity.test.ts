// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { concernsFixture, person, textOf, unitId } from "./concerns-fixture.ts";

let deps: Awaited<ReturnType<typeof concernsFixture>>;
let restore: () => void;
beforeAll(async () => {
  deps = await concernsFixture();
  restore = deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => deps.close());

const award = "MEDAL_COOP";
const marked = { award, nominee: { ...person, namesake: person.position } } as const;
const recordMedal = (past: Partial<PastAward> = {}) =>
  deps.registry.recordAwards([{ organisationId: unitId, nominee: person.name, award, year: 2015, ...past }]);
const listKinds = async () => (await deps.find()).noted?.map(({ kind }) => kind);

describe("a medal on record under the nominee's name", () => {
  it.each([
    ["the unit ticked “another person”", marked, {}],
    ["its holder has the mark", { award }, { namesake: "Thủ quỹ" }],
  ] as const)("keeps the dossier out of the table's group if %s", async (_, fields, past) => {
    await recordMedal(past);
    await deps.nominateAt("appraisal", fields);
    const table = await deps.pages.table();
    expect(textOf(table)).toContain("Một người cùng họ tên ở đơn vị này đã được tặng hình thức này năm 2015");
    expect(String(table.body)).not.toContain('name="approve"');
  });

  it.each<Partial<PastAward>>([{ revokedBy: "9/QĐ" }, { award: "MERIT_BCH" }, { nominee: "Lê Ba" }])(
    "is no concern of a marked namesake if it has %j",
    async (past) => {
      await recordMedal(past);
      await deps.nominateAt("appraisal", marked);
      expect(await listKinds()).toEqual([]);
    },
  );

  it("names a holder with other accents and blocks nothing, until the desk tells them apart", async () => {
    await recordMedal({ nominee: "Lê Ân" });
    await deps.nominateAt("appraisal", { award });
    expect(await listKinds()).toEqual(["namesake"]);
    expect(textOf(await deps.pages.review())).toContain("Lê Ân ở đơn vị này, có họ tên chỉ khác dấu");

    await deps.resolve("namesake-2015", "Khác năm sinh");
    await refreshConcerns(deps, [await deps.find()]);
    expect(await listKinds()).toEqual(["told-apart"]);
  });

  it("ignores other accents for an award that may be repeated", async () => {
    await recordMedal({ nominee: "Lê Ân", award: "FIGHTER_BASE", year: 2022 });
    await deps.nominateAt("appraisal", { award: "FIGHTER_BASE" });
    expect(await listKinds()).not.toContain("namesake");
  });

  it.each([
    ["award-2015", { award }],
    ["namesake-2015", marked],
  ] as const)("gives way to the desk's finding on %s, and stays away", async (rival, fields) => {
    await recordMedal();
    await deps.nominateAt("council-vote", fields);
    expect((await deps.resolve(rival, "Khác năm sinh")).status).toBe(303);
    await refreshConcerns(deps, [await deps.find()]);
    expect(await listKinds()).toEqual(["told-apart"]);
    await deps.openVote();
    const text = textOf(await deps.pages.ballot());
    expect(text).toContain("hai người khác nhau: “Khác năm sinh”");
    expect(text).not.toMatch(/Đã được tặng|Đã từng/u);
  });

  it("blocks a marked namesake whose own medal of that year is recorded after the finding", async () => {
    await recordMedal();
    await deps.nominateAt("appraisal", marked);
    await deps.resolve("namesake-2015", "Khác năm sinh");
    await recordMedal({ namesake: person.position });
    await refreshConcerns(deps, [await deps.find()]);
    expect(await listKinds()).toContain("duplicate");
  });
});

describe("a second clerk", () => {
  const clerk = signedInAs("desk");
  const second = { ...clerk, seats: clerk.seats.map((seat) => ({ ...seat, personId: "council-2" })) };

  it.each([
    ["another-person", "another-person", "đã kết luận là người khác"],
    ["another-person", "close", "đã kết luận là người khác"],
    ["close", "close", "đã đóng hồ sơ này"],
    ["close", "another-person", "đã đóng hồ sơ này"],
  ])("reads whose %s stands when she sends %s, and keeps her grounds", async (first, act, says) => {
    await recordMedal();
    await deps.nominateAt("appraisal", { award });
    await deps.resolve("award-2015", "Đã xem căn cước", first);
    const before = await deps.find();
    const reply = await deps.resolve("award-2015", "Đã hỏi đơn vị", act, second);
    expect(reply.status).toBe(409);
    expect(textOf(reply)).toMatch(new RegExp(`${clerk.person.name} ${says}.*Đã xem căn cước.*Đã hỏi đơn vị`, "su"));
    expect(await deps.find()).toEqual(before);
  });
});

describe("what happens to a unit during a vote", () => {
  async function changeUnit(fields: Partial<Organisation>) {
    deps.setNow("2022-10-11T01:00:00.000Z");
    const unit = await deps.registry.findOrganisation(unitId);
    await deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...unit, ...fields }] }));
  }
  const merge = async () => {
    await recordMedal({ organisationId: "htx-kon-tum" });
    await changeUnit({ predecessors: ["htx-kon-tum"] });
  };

  it.each<[string, () => Promise<unknown>, string]>([
    ["a merger that brings a medal", merge, "Đã được tặng năm 2015"],
    ["a medal that a file records", () => recordMedal(), "Đã được tặng năm 2015"],
    ["its end", () => changeUnit({ until: "2022-10-10" }), "Hoạt động đến hết ngày 10/10/2022"],
    ["a new name", () => changeUnit({ name: "HTX Sê San" }), "nay là “HTX Sê San”"],
  ])("such as %s is on the dossier's page at once, and on the ballot after a sweep", async (_, happen, says) => {
    deps.setNow("2022-10-10T01:00:00.000Z");
    await deps.nominateAt("council-vote", { award });
    await deps.openVote();
    await happen();
    expect(textOf(await deps.pages.dossier())).toContain(says);
    await sweepDeadlines(deps);
    expect(textOf(await deps.pages.ballot())).toContain(says);
  });

  it("lets the desk resolve a merger's duplicate before the sweep has noted it", async () => {
    await deps.nominateAt("appraisal", { award });
    await merge();
    expect(textOf(await deps.pages.dossier())).toContain("Xử lý hồ sơ trùng");
  });

  it("reaches the desk's table after a sweep", async () => {
    await deps.nominateAt("appraisal", { award });
    await merge();
    await sweepDeadlines(deps);
    expect(textOf(await deps.pages.table())).toContain("Đã được tặng năm 2015");
  });
});

it.each([
  [["COMMENDATION"], false],
  [["COMMENDATION", "MERIT_PROVINCE"], true],
])("lists the earlier awards %j for a higher one, with a mark: %s", async (codes, isMarked) => {
  for (const code of codes) await recordMedal({ award: code, year: 2021 });
  await deps.nominateAt("council-vote");
  await deps.openVote();

  const ballot = textOf(await deps.pages.ballot());
  expect(ballot).toContain("Giấy khen của Liên minh");
  expect(ballot).not.toMatch(/chưa ghi nhận khen thưởng nào\./u);
  expect(/đã từng được khen thưởng/iu.test(ballot)).toBe(isMarked);
});
