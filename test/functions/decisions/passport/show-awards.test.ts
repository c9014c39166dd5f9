import { parse } from "node-html-parser";
import { describe, expect, it } from "vitest";
import { showAwards } from "../../../../functions/decisions/passport/show-awards.ts";
import { codeOf } from "../../../../functions/adapters/pdf/code-of.ts";
import { aVisit } from "../../../support/a-request.ts";
import { registryInMemory } from "../../../support/registry-in-memory.ts";

const cooperative = { kind: "cooperative", province: "Kon Tum", from: "2010-01-01" } as const;
const registry = registryInMemory({
  organisations: [
    { ...cooperative, id: "htx-cu", name: "HTX Cũ", until: "2020-12-31" },
    {
      ...cooperative,
      id: "htx-moi",
      name: "HTX Mới",
      from: "2021-01-01",
      predecessors: ["htx-cu"],
      place: "xã Đắk Hà, tỉnh Kon Tum",
      registrationNumber: "6100 123 456",
    },
  ],
  pastAwards: [
    { organisationId: "htx-cu", award: "MERIT_CHAIR", nominee: "HTX Cũ", year: 2019 },
    { organisationId: "htx-moi", award: "MERIT_BCH", nominee: "Y Mẫu", year: 2021 },
    {
      organisationId: "htx-moi",
      award: "FLAG_VCA",
      nominee: "HTX Mới",
      year: 2022,
      citation: "05/QĐ-LMHTXVN, 2022-11-08",
      decidedHere: true,
    },
    {
      organisationId: "htx-moi",
      award: "MERIT_CHAIR",
      nominee: "HTX Mới",
      year: 2021,
      citation: "77/QĐ-LMHTXVN, 2021-05-04",
      revokedBy: "80/QĐ-LMHTXVN",
    },
  ],
});

const look = async (unit: string) => {
  const world = { registry, clock: { now: () => "2023-02-01T02:00:00.000Z" }, drawCode: codeOf };
  const reply = await showAwards({ ...world, publicUrl: "https://khen.example" })(
    aVisit({ path: `/units/${unit}/awards`, params: { unit } }),
  );
  return parse(String(reply.body));
};

describe("the awards of a unit, for anybody", () => {
  it("are those under all its names, newest first, and none of its people", async () => {
    const page = await look("htx-moi");
    const rows = page.querySelectorAll("tbody tr").map((row) => row.textContent);
    expect(rows.map((row) => /20\d\d/u.exec(row.replace(/.*Bằng khen|.*Cờ/u, ""))?.[0])).toEqual([
      "2022",
      "2021",
      "2019",
    ]);
    expect(rows[2]).toContain("Tên khi được tặng: HTX Cũ");
    expect(page.textContent).not.toContain("Y Mẫu");
    expect(page.textContent).toContain("Gồm cả khen thưởng khi còn là HTX Cũ.");
  });

  it("lead to the decisions that can be checked here, and do not count what was taken back", async () => {
    const page = await look("htx-moi");
    expect(page.querySelectorAll("tbody a").map((link) => link.getAttribute("href"))).toEqual([
      "/verify/5/2022",
    ]);
    expect(page.textContent).toContain("được khen thưởng 2 lần");
    expect(page.textContent).toContain("Đã bị thu hồi theo Quyết định số 80/QĐ-LMHTXVN");
  });

  it("say which unit is meant, for others have its name", async () => {
    const { textContent } = await look("htx-moi");
    expect(textContent).toContain("xã Đắk Hà, tỉnh Kon Tum");
    expect(textContent).toContain("6100 123 456");
    expect((await look("htx-cu")).textContent).toContain("Địa chỉKon Tum");
  });

  it("are nobody's where there is no such unit", async () => {
    await expect(look("htx-khac")).rejects.toMatchObject({ name: "NotFound" });
    await expect(look("../x")).rejects.toMatchObject({ name: "NotFound" });
  });
});
