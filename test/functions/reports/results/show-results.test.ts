import { read, utils } from "@e965/xlsx";
import * as mupdf from "mupdf";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { inspectFile } from "../../../../functions/adapters/inspection/inspect-file.ts";
import { Forbidden, NotFound } from "../../../../functions/platform/pure/errors.ts";
import type { RoleName } from "../../../../schemas/registry.ts";
import { anId } from "../../../support/a-session.ts";
import { pageOf } from "../../../support/page-reader.ts";
import type { StoredWorld } from "../../../support/stored-fixture.ts";
import { asked, grant, grantAll, nominations, paragraphs, worldOf2021 } from "./granted-in.ts";

let world: StoredWorld;
beforeAll(async () => {
  world = await worldOf2021();
  await grantAll(world, "2021-05-07");
});
afterAll(() => world.close());

/** What section II.2 of the Alliance's report of 18/6/2021 says of each award, in its order. */
const source = [
  "Tặng danh hiệu Lao động tiên tiến cho 89 cán bộ, viên chức và người lao động; 14 danh hiệu Chiến sỹ thi đua cơ sở; 04 danh hiệu Chiến sỹ thi đua ngành; 10 danh hiệu Tập thể lao động xuất sắc; 13 danh hiệu Tập thể lao động tiên tiến",
  "Tặng Cờ thi đua của Ban Chấp hành Liên minh Hợp tác xã Việt Nam cho 30 tập thể; tặng Bằng khen của Ban Chấp hành Liên minh Hợp tác xã Việt Nam cho 62 tập thể và 88 cá nhân",
  "Tặng Bằng khen của Chủ tịch Liên minh Hợp tác xã Việt Nam cho 19 tập thể và 45 cá nhân",
  "Tặng Kỷ niệm chương “Vì sự nghiệp phát triển hợp tác xã” cho 419 cá nhân",
];

/** A merit for a single deed, which the first half of 2021 did not have. */
const aDeed = () => {
  const merits = nominations.filter(({ award }) => award === "MERIT_CHAIR");
  const person = merits.find((one) => one.person !== undefined)!;
  return { ...person, roundId: "dot-xuat" };
};

describe("the first half of 2021", () => {
  it("is written out as the Alliance wrote it, to the digit", async () => {
    const said = await paragraphs(world, "year=2021&part=H1");
    const items = said.filter((text) => text.startsWith("+ "));
    expect(items.map((text) => text.replace(/^\+ | \(đợt xét: .*$/gu, ""))).toEqual(source);
    expect(said).toContain(
      "Trong 6 tháng đầu năm 2021 (tính đến ngày 18 tháng 6 năm 2021), Liên minh Hợp tác xã Việt Nam đã khen thưởng 134 tập thể và 659 cá nhân; 648 khen thưởng là cho các hợp tác xã (chiếm 81,7%).",
    );
    expect(said).toContain("- Không có khen thưởng đột xuất.");
  });

  it("is a Word file that programs open, with its head and its tables", async () => {
    const { body } = await asked(world, "year=2021&part=H1", { file: "report.docx" });
    if (typeof body === "string") throw new Error("no file");
    expect(await inspectFile({ bytes: body, declaredType: "" })).toMatchObject({ type: "docx" });
    const opened = mupdf.Document.openDocument(body, "report.docx");
    const text = opened.loadPage(0).toStructuredText("").asText();
    for (const line of ["CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "/BC-LMHTXVN", "BÁO CÁO"])
      expect(text).toContain(line);
    expect(opened.countPages()).toBeGreaterThan(3);
  });

  it("comes out the same on the page, in the tables and for the whole year", async () => {
    const { text } = pageOf(await asked(world, "year=2021&part=H1"));
    for (const sentence of source) expect(text).toContain(sentence);
    const book = read((await asked(world, "year=2021&part=year", { file: "sheet.xlsx" })).body);
    const rows = (name: string) =>
      utils.sheet_to_json<unknown[]>(book.Sheets[name]!, { header: 1 });
    for (const name of book.SheetNames.slice(0, 4))
      expect([name, rows(name).at(-1)?.slice(-3)]).toEqual([name, [134, 659, 793]]);
    expect(rows("Theo tỉnh, thành phố").map(([province]) => province)).toContain("Đắk Lắk");
  });

  it("fills in the statistical form of the sector as far as records tell", async () => {
    const book = read((await asked(world, "year=2021", { file: "sheet.xlsx" })).body);
    const form = book.Sheets["0703.N BNV-TĐKT"]!;
    const rows = utils.sheet_to_json<unknown[]>(form, { header: 1 });
    const line = (code: string) => rows.find((row) => row[1] === code)?.slice(3);
    // Merits, fighters of the sector, flags and medals; lower titles are not asked for.
    expect(line("01")).toEqual([667, 214, 4, 30, 419]);
    expect(line("02")).toEqual([111, 81, 0, 30, 0]);
    expect(line("12")).toEqual([483, 64, 0, 0, 419]);
    expect(line("08")).toEqual([]);
    const of = (name: string) =>
      utils.sheet_to_json<unknown[]>(book.Sheets[name]!, { header: 1 }).filter(([, code]) => code);
    const campaigns = of("0701.N BNV-TĐKT");
    const lasting = campaigns.find(([title]) => title === "Từ 3 năm trở lên");
    expect(campaigns.find(([, code]) => code === "01")?.slice(2)).toEqual(lasting?.slice(2));
    expect(lasting).toContain(1);
    expect(of("0702.N BNV-TĐKT").at(-1)?.slice(0, 2)).toEqual(["Kháng chiến", "21"]);
    // A text that looks like a formula would be printed with an apostrophe.
    const texts = book.SheetNames.flatMap((name) => utils.sheet_to_csv(book.Sheets[name]!));
    expect(texts.join("\n")).not.toContain("'");
  });
});

describe("other periods", () => {
  it("reads well where nothing was granted", async () => {
    const { text } = pageOf(await asked(world, "year=2020&part=H2"));
    expect(text).toContain(
      "Trong 6 tháng cuối năm 2020, Liên minh Hợp tác xã Việt Nam không có quyết định khen thưởng nào.",
    );
    expect(text).not.toMatch(/NaN|undefined|null|Infinity|đột xuất\./);
  });

  it("reads well with one award, and takes it out again when it is revoked", async () => {
    const decision = await grant(world, [aDeed()], { id: anId("d", 50), date: "2021-07-01" });
    const said = async () => (await paragraphs(world, "year=2021&part=H2")).join("\n");
    expect(await said()).toMatch(/đã khen thưởng 01 cá nhân; tất cả là khen thưởng cho các hợp/u);
    expect(await said()).toContain("- Trong đó, khen thưởng đột xuất cho 01 cá nhân.");
    expect(await said()).toContain("nhiệm vụ công tác 6 tháng đầu năm 2022");
    const { number, awardees } = decision;
    await grant(world, [aDeed()], {
      id: anId("d", 51),
      date: "2022-02-01",
      awardees,
      amends: {
        act: "revoke",
        decisionId: decision.id,
        number: number!,
        date: decision.date!,
        subject: "-",
        changes: [],
        lines: [{ name: "-" }],
        whole: true,
        reason: "-",
        basis: "-",
        askedBy: "-",
      },
    });
    expect(await said()).toContain("chưa có quyết định khen thưởng nào");
    expect(await world.reportSums.granted("2022")).toEqual([]);
  });

  it.each(["", "year=%00&part=<script>", "year=1e3&part=__proto__", "part=H1&part=H2"])(
    "takes %j for the running half",
    async (query) => {
      const { status, html } = pageOf(await asked(world, query));
      expect(status).toBe(200);
      expect(html).toContain("6 tháng đầu năm 2021");
      expect(html).not.toContain("<script>");
    },
  );
});

describe("who may read it", () => {
  it.each<RoleName>(["desk", "administrator", "council-chair", "chairman"])("%s", async (role) => {
    const { status, html } = pageOf(await asked(world, "", { role, language: "en" }));
    expect(status).toBe(200);
    expect(html).toContain('href="/desk/season"');
  });
  it.each<RoleName>(["officer", "reviewer", "cluster-voter", "council-member"])(
    "not: %s",
    async (role) => {
      await expect(asked(world, "", { role })).rejects.toBeInstanceOf(Forbidden);
      await expect(asked(world, "", { role, file: "report.docx" })).rejects.toBeInstanceOf(
        Forbidden,
      );
    },
  );
  it("nobody what is not there", async () => {
    await expect(asked(world, "", { file: "report.pdf" })).rejects.toBeInstanceOf(NotFound);
  });
});
