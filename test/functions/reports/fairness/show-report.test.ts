import { read, utils } from "@e965/xlsx";
import { describe, expect, it } from "vitest";
import { buildFairnessReport } from "#functions/reports/fairness/fairness-report.rules.ts";
import { parseFairnessPeriod } from "#functions/reports/fairness/period.rules.ts";
import { loadFairnessData, showFairnessReport } from "#functions/reports/fairness/show-report.handler.ts";
import type { Language } from "#schemas/primitives.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aViewer, aPageRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { fairnessFixture } from "./five-years-of-flags.ts";

const requestReport = (
  query = "from=2018&to=2022",
  options: {
    readonly deps?: ReturnType<typeof fairnessFixture>;
    readonly role?: RoleName;
    readonly sheet?: boolean;
    readonly language?: Language;
  } = {},
) => {
  const { deps = fairnessFixture(), role = "desk", sheet = false, language = "vi" } = options;
  const viewer = aViewer(role);
  const path = `/reports/fairness${sheet ? "/sheet.xlsx" : ""}?${query}`;
  const request = aPageRequest({ path, query: new URLSearchParams(query), language }, viewer);
  return showFairnessReport(deps, { ...request, viewer });
};
const renderReport = async (...given: Parameters<typeof requestReport>) => parsePage(await requestReport(...given));

describe("access to the fairness report", () => {
  it.each<RoleName>(["desk", "administrator", "council-chair", "chairman"])("allows %s", async (role) => {
    expect((await requestReport("", { role })).status).toBe(200);
  });
});

describe("a five-year report", () => {
  it("shows how flags rotated within a cluster, with a summary", async () => {
    const { text, html } = await renderReport();
    expect(text).toContain("Cụm thi đua Liên minh HTX 5 tỉnh Tây Nguyên");
    expect(text).toContain("4 trên 5 khen thưởng về tỉnh không có khen thưởng nào trong 3 năm trước đó.");
    expect(text).toContain("Dài nhất là 2 năm liền: Lâm Đồng.");
    expect(text).toContain("Không theo lượt chặt chẽ: 3 trên 4 năm so được là giữ lượt.");
    expect(html).toMatch(/<th scope="row">Gia Lai<\/th><td>0<\/td><td><strong class="won">1</);
  });

  it("compares vote ranks with score ranks without revealing vote counts", async () => {
    const { text, links } = await renderReport();
    expect(text).toContain(
      "Trong 6 cặp có điểm khác nhau, 3 cặp người điểm thấp hơn lại xếp trên theo phiếu, 0 cặp ngang nhau.",
    );
    expect(links.map(({ href }) => href)).toContain("/sessions/s-0000000000000001");
    const row = /HTX Nam Yang.*?<\/tr>/su.exec((await renderReport()).html)?.[0] ?? "";
    expect(row.match(/class="number">(\d+)/g)).toEqual([97, 1, 3, 2].map((figure) => `class="number">${figure}`));
  });

  it("counts first-time nominees and cooperatives, and cites the source of the 70 % threshold", async () => {
    const { text } = await renderReport();
    expect(text).toMatch(/Lần đầu được đề nghị – Trong hồ sơ đã nộp\s*3 trên 6\s*50 %/);
    expect(text).toMatch(/Lần đầu được đề nghị – Trong hồ sơ được khen\s*0 trên 2\s*0 %/);
    expect(text).toContain("2 trên 2 khen thưởng là của hợp tác xã: trên 70 %");
    expect(text).toContain("(chiếm trên 70% là khen thưởng cho các hợp tác xã)");
    expect(text).toContain("Mức ấy nói về mọi danh hiệu cộng lại");
    expect((await renderReport("from=2018&to=2022&award=all")).text).not.toContain("Mức ấy nói về");
  });

  it("lists provinces that never won and those that never took part", async () => {
    const { headings, text } = await renderReport();
    expect(headings).toContain("Nơi chưa được chọn");
    expect(text).toContain("1 tỉnh có hồ sơ đã xét xong nhưng chưa được khen");
    expect(text).toMatch(/Đắk Nông\s*2\s*2\s*0/);
    // Cao Bằng's dossier is still in progress, so it belongs to neither group.
    expect(text).toContain("56 tỉnh không nộp hồ sơ nào và không có khen thưởng");
    expect(text).toContain("1 khen thưởng thuộc đơn vị không gắn với tỉnh nào");
  });

  it("gives its findings before the filter, each with a link to its figures", async () => {
    const { text, links, html } = await renderReport();
    expect(text).toMatch(
      /Kết quả chính.*4 trên 5 khen.*0 trên 1 cụm.*Trong 6 cặp.*2 trên 2 khen.* 1 tỉnh có.*56 tỉnh.*Từ năm/u,
    );

    const anchors = links.map(({ href }) => href).filter((href) => href.startsWith("#"));
    expect(anchors).toHaveLength(4);
    for (const anchor of anchors) expect(html).toContain(`id="${anchor.slice(1)}"`);
  });

  it.each(["Yên Bái", ">793<"])("keeps %s in a fold", async (detail) => {
    const { html } = await renderReport();
    expect(html).toContain(detail);
    expect(html.replaceAll(/<details.*?<\/details>/gsu, "")).not.toContain(detail);
  });

  it("omits a section without figures, and folds the method", async () => {
    const { html } = await renderReport();
    expect(html).not.toContain('class="empty"');
    expect(html).toContain("Cách tính:");
    expect(html.replaceAll(/<details.*?<\/details>/gsu, "")).not.toContain("Cách tính:");
  });

  it("counts merged provinces under their successors when the period extends past 1 July 2025", async () => {
    const deps = fairnessFixture("2026-11-22T03:00:00.000Z");
    const { text, html } = await renderReport("from=2018&to=2026", { deps });
    expect(text).toContain("Tên tỉnh, thành phố lấy theo ngày 22/11/2026");
    expect(html).toMatch(/Quảng Ngãi<span class="facts">gồm cả Kon Tum/);
    expect(text).not.toContain("tỉnh có hồ sơ đã xét xong nhưng chưa được khen");
  });

  it("labels every chart and uses no inline style or script", async () => {
    const { html } = await renderReport();
    const charts = html.match(/<svg class="(bar-chart|two-places)"[^>]*>/g) ?? [];
    expect(charts.length).toBeGreaterThan(10);
    expect(charts.filter((chart) => !/role="img" aria-label="[^"]{3,}"/.test(chart))).toEqual([]);
    expect(html).not.toMatch(/ style=|<style|<script(?! src=)/);
    expect(html).not.toContain('href="https://example.com"');
  });

  it("quotes the published 2021 figures and their totals", async () => {
    expect((await renderReport()).text).toMatch(/Cộng\s*134\s*659\s*793/);
    expect((await renderReport("from=2022&to=2022")).text).not.toContain("793");
  });

  it("renders in English", async () => {
    const { text } = await renderReport("from=2018&to=2022", { language: "en" });
    expect(text).toContain("4 of 5 awards went to a province without any in the 3 years before.");
  });
});

describe("sparse data", () => {
  it("renders a period without data", async () => {
    const { text, statuses } = await renderReport("from=2016&to=2017");
    expect(statuses.join(" ")).toContain("Giai đoạn này chưa có số liệu");
    expect(text).toContain("0 hồ sơ đã nộp và 0 khen thưởng đã ghi");
    expect(text).not.toMatch(/NaN|undefined|null/);
  });

  it("renders a period with historical awards but no dossiers", async () => {
    const { text, headings } = await renderReport("from=2018&to=2019");
    expect(headings).not.toContain("Lần đầu và hợp tác xã");
    expect(text).toContain("Chưa đủ năm để nói có theo lượt hay không.");
    expect(headings).not.toContain("Phiếu và điểm thẩm định");
    expect(text).not.toMatch(/NaN|undefined|null/);
  });

  it.each([
    "from=%00&to=%F0%9F&award=%3Cscript%3E",
    "from=2022&from=2018&to=&award=FLAG_VCA%20",
    "from=-1&to=1e3&award=__proto__",
    "=&&&from",
  ])("falls back to the defaults for %j", async (query) => {
    const { status, labelled, html } = await renderReport(query);
    expect(status).toBe(200);
    expect(labelled("Danh hiệu")?.querySelector("[selected]")?.getAttribute("value")).toBe("FLAG_VCA");
    expect(html).not.toContain("<script>");
  });
});

describe("the spreadsheet export", () => {
  it("contains every table, with Vietnamese text, numeric cells and no formulas", async () => {
    const reply = await requestReport("from=2018&to=2022", { sheet: true });
    expect(reply.headers?.["content-disposition"]).toBe(
      `attachment; filename="bao-cao-cong-bang-2018-2022.xlsx"; filename*=UTF-8''bao-cao-cong-bang-2018-2022.xlsx`,
    );
    const book = read(reply.body, { cellFormula: true });
    expect(book.SheetNames).toEqual([
      "Tóm tắt",
      "Luân phiên",
      "Phiếu và điểm",
      "Tự chấm và thẩm định",
      "Tỷ lệ",
      "Tỉnh, thành phố",
    ]);
    const rows = (name: string) => utils.sheet_to_json<unknown[]>(book.Sheets[name]!, { header: 1 });
    expect(rows("Luân phiên")).toContainEqual([
      "Cụm thi đua Liên minh HTX 5 tỉnh Tây Nguyên",
      "Lâm Đồng",
      0,
      0,
      0,
      1,
      1,
      2,
    ]);
    expect(rows("Tỷ lệ").at(-1)).toEqual(["Hợp tác xã – Trong hồ sơ được khen", 2, 2, 100]);
    const names = rows("Phiếu và điểm").map((row) => row[4]);
    expect(names).toContain('\'=HYPERLINK("https://example.com";"HTX")');
    const cells = Object.values(book.Sheets).flatMap((sheet) =>
      Object.values(sheet as Record<string, { readonly f?: unknown }>),
    );
    expect(cells.filter(({ f }) => f !== undefined)).toEqual([]);
  });
});

it("counts only seasons in the period, regardless of input order", async () => {
  const deps = fairnessFixture();
  const period = parseFairnessPeriod(new URLSearchParams("from=2022&to=2022"), 2022);
  const { nominated } = await loadFairnessData(deps, period);
  expect(new Set(nominated.map(({ seasonId }) => seasonId))).toEqual(new Set(["co-2022"]));
  const material = await loadFairnessData(deps, { ...period, from: 2018 });
  const reversed = {
    ...material,
    alliances: material.alliances.toReversed(),
    clusters: material.clusters.toReversed(),
    nominated: material.nominated.toReversed(),
    awards: material.awards.toReversed(),
    compared: material.compared.toReversed(),
  };
  expect(buildFairnessReport(reversed)).toEqual(buildFairnessReport(material));
});
