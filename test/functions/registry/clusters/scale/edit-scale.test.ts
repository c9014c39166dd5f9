import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { editScale } from "#functions/registry/clusters/scale/edit-scale.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeAll(async () => {
  deps = await storedFixture();
  await deps.registry.saveEdit(
    { clusters: [{ ...(await deps.registry.findCluster("tay-nguyen", 2022))!, year: 2023 }] },
    { kind: "added", actor: { kind: "system" }, facts: {} },
  );
});
afterAll(() => deps.close());

const headerRow = "Tiêu chí;Đơn vị tính;Chỉ tiêu;Nguồn số liệu;Điểm tối đa";
const membersRow = "Phát triển thành viên;Người;1.200;Sổ thành viên;60";
const foundedRow = "Thành lập mới HTX;Hợp tác xã;;Đăng ký kinh doanh;40";

/** Opens the cluster's scale as `who` (its leader by default), or uploads `rows` as a CSV file. */
const requestScale = async (
  year: string,
  rows?: readonly string[],
  who = "an-lam-dong",
  fields: Record<string, string> = {},
) => {
  const path = `/registry/clusters/${year}/tay-nguyen/scale`;
  const form = new URLSearchParams(fields);
  const reply = await editScale(
    {
      ...deps,
      makeWorkbook: writeWorkbook,
      readTable: readSpreadsheet,
    },
    {
      ...aSignedInRequest(signedInAs(who), { path, params: { year, cluster: "tay-nguyen" }, form }),
      ...(rows && {
        method: "POST",
        readUpload: () =>
          Promise.resolve({
            outcome: "read",
            fields: form,
            bytes: Buffer.from([headerRow, ...rows].join("\n")),
          }),
      }),
    },
  );
  return { ...reply, page: String(reply.body) };
};

describe("editing a scale, in order", { shuffle: false }, () => {
  describe("the scale of a cluster", () => {
    it("rejects unmeasurable criteria and points that do not total 100", async () => {
      const refused = await requestScale("2022", ["Làm tốt phong trào;;;;40", membersRow, `${foundedRow}0`]);
      expect(refused.status).toBe(422);
      for (const expected of ["B2", "Ghi đơn vị tính", "D2", "Ghi lấy số liệu ở đâu", "E4"])
        expect(refused.page).toContain(expected);
      const short = await requestScale("2022", [membersRow]);
      expect([short.status, short.page.includes("cộng lại là 60")]).toEqual([422, true]);
      expect(await deps.registry.findScale("tay-nguyen", 2022)).toBeUndefined();
    });

    it("skips group headings and totals, and says so after saving", async () => {
      const rows = [
        "I. Kinh tế;;;;100",
        "Tổng doanh thu;tỷ đồng;2,125;Báo cáo;60,0",
        `${foundedRow} điểm`,
        "Cộng;;;;100",
      ];
      const { headers } = await requestScale("2022", rows);
      expect(headers?.["location"]).toMatch(/scale\?kept&other-rows=2\.2\.5$/u);
      expect((await deps.registry.findScale("tay-nguyen", 2022))?.criteria).toMatchObject([
        { name: "Tổng doanh thu", target: "2,125", most: 60 },
        { most: 40 },
      ]);
    });

    it("is set by the leader, can be reused the next year, and is locked once used for scoring", async () => {
      expect((await requestScale("2022", [membersRow, foundedRow, "Tổng cộng;;;;100"])).status).toBe(303);
      const stored = (await deps.registry.findScale("tay-nguyen", 2022))!;
      expect(stored.criteria).toMatchObject([
        { id: "phat-trien-thanh-vien", most: 60, target: "1.200" },
        { id: "thanh-lap-moi-htx", most: 40 },
      ]);
      expect((await requestScale("2023")).page).toContain("Dùng lại thang điểm năm 2022");
      expect((await requestScale("2023", [], "desk", { take: "last" })).status).toBe(303);
      expect(await deps.registry.listScales(2023)).toMatchObject([{ criteria: stored.criteria }]);

      await deps.registry.markScaleUsed(stored);
      await deps.registry.markScaleUsed(stored);
      const late = await requestScale("2022", [membersRow, foundedRow]);
      expect([late.status, late.page.includes("giữ nguyên đến hết năm")]).toEqual([409, true]);
      const [before] = await deps.registry.listScales(2023);
      expect((await requestScale("2023", [foundedRow, membersRow])).status).toBe(303);
      // Scoring against the replaced scale fails the optimistic lock.
      await expect(deps.registry.markScaleUsed(before!)).rejects.toMatchObject({
        name: "StaleWrite",
      });
    });

    it("shows both versions after a concurrent upload, and saves a repeated one once", async () => {
      const load = async () => (await deps.registry.findScale("tay-nguyen", 2023))!;
      const { version } = await load();
      const shown = { formVersion: String(version) };
      expect((await requestScale("2023")).page).toContain(`name="formVersion" value="${version}"`);
      const upload = (name: string) => requestScale("2023", [`${name};Người;;Sổ thành viên;100`], "desk", shown);
      expect([(await upload("Bản một")).status, (await upload("Bản một")).status]).toEqual([303, 303]);
      const conflict = await upload("Bản hai");
      expect([conflict.status, conflict.page]).toEqual([409, expect.stringMatching(/Bản một.*chưa lưu.*Bản hai/su)]);
      expect((await requestScale("2023", [], "desk", { take: "last" })).status).toBe(409);
      expect(await load()).toMatchObject({ version: version + 1, criteria: [{ name: "Bản một" }] });
    });

    it("cannot be edited by other members", async () => {
      await expect(requestScale("2022", undefined, "an-kon-tum")).rejects.toMatchObject({
        name: "NotFound",
      });
    });
  });

  it("refuses a scale whose file cannot be read", async () => {
    const { status, alerts } = parsePage(await withoutWrites(deps, () => requestScale("2022", ['"Phát triển;Người'])));
    expect([status, alerts.length]).toEqual([422, 1]);
  });
});
