import { describe, expect, it } from "vitest";
import { aDraft } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { draftId as id, officerRoutes } from "#test/support/officer-routes.ts";

const hostile = `<script>alert(1)</script>"'=HYPERLINK("x")`;

describe("the text of a nomination", () => {
  it("is saved even if incomplete, and shown escaped", async () => {
    const { ask, read } = await officerRoutes();
    const form = {
      nomineeName: "HTX Pô Kô",
      achievements: hostile,
      earlierAwards: "",
      later: "yes",
    };
    expect((await ask("details", { form })).location).toBe(`/nominations/${id}?said=saved`);
    expect((await read()).achievements).toBe(hostile);
    for (const route of ["details", "show", "submit"] as const) {
      const page = await ask(route);
      expect(page.html).not.toContain("<script>alert");
      expect(page.html).toContain("&lt;script&gt;alert(1)&lt;/script&gt;");
    }
  });

  it("saves the other fields when one is too long, and reports its length", async () => {
    const { ask, read } = await officerRoutes();
    const form = { achievements: "a".repeat(8001), earlierAwards: "Bằng khen 2019" };
    const page = await ask("details", { form });
    expect([page.status, page.alerts.length]).toEqual([422, 1]);
    expect(page.alerts[0]).toContain("8001");
    expect(page.labelled("Trong năm, đơn vị làm được việc gì nổi bật?")?.textContent).toContain("a".repeat(8001));
    expect(await read()).toMatchObject({ achievements: "", earlierAwards: "Bằng khen 2019" });
  });

  it("names a character that cannot be printed at its field", async () => {
    const { ask, read } = await officerRoutes();
    const before = await read();
    for (const form of [{ achievements: "Được mùa 🌾" }, { part: "awards", nomineeName: "HTX 🌾" }]) {
      const page = await ask("details", { form });
      expect(page.status).toBe(422);
      expect(page.alerts.join().match(/U\+1F33E/gu)).toHaveLength(1);
    }
    expect(await read()).toMatchObject({ nominee: before.nominee, achievements: "Được mùa 🌾" });
  });

  it("converts a name typed in a legacy font", async () => {
    const { ask, read } = await officerRoutes();
    await ask("details", { form: { part: "awards", nomineeName: "Hîp t¸c x· P« K«" } });
    expect((await read()).nominee.name).toBe("Hợp tác xã Pô Kô");
  });

  it("warns about a citation that is no longer in force, without blocking", async () => {
    const { ask } = await officerRoutes({ achievements: "Theo 466/QĐ-LMHTXVN" });
    const page = await ask("details");
    expect(page.statuses.join()).toContain("466/QĐ-LMHTXVN đã hết hiệu lực sau ngày 17/11/2019");
    expect(page.statuses.join()).toContain("429/QĐ-LMHTXVN");
  });
});

describe("the name in a dossier that was returned for a paper", () => {
  async function renameTo(...names: string[]) {
    const officer = await officerRoutes({
      state: "returned",
      dossierVersion: 1,
      returnReasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }],
    });
    const before = await officer.read();
    const text = { nomineeName: "Tổ Hoa Sen", achievements: "", earlierAwards: "" };
    const dossier = {
      ...text,
      nominationId: id,
      number: 1,
      hash: "a".repeat(64),
      fileIds: [],
      submittedAt: before.since,
    };
    const after = { ...before, nominee: { ...before.nominee, name: text.nomineeName } };
    await officer.nominations.save({ before, after, dossier, events: [] });
    const statuses = [];
    for (const nomineeName of names)
      statuses.push((await officer.ask("details", { form: { nomineeName, later: "yes" } })).status);
    return { statuses, name: (await officer.read()).nominee.name };
  }

  it("can lose a typo", async () => {
    expect(await renameTo("Tổ Hòa Sơn")).toEqual({ statuses: [303], name: "Tổ Hòa Sơn" });
  });

  it("cannot become another name, even in small steps", async () => {
    expect(await renameTo("Tổ Hoa Lan", "Tổ Mai Lan")).toEqual({ statuses: [303, 422], name: "Tổ Hoa Lan" });
  });
});

describe("the report of a cooperative, one part per page", () => {
  it("saves each page and assembles the text that reviewers read", async () => {
    const { ask, read } = await officerRoutes();
    const text = { part: "text", about: "Trồng cà phê từ 2015.", achievements: "Xuất 18 tấn." };
    const figures = { part: "figures", members: "35", "members-before": "30", revenue: "3,2 tỷ" };
    const awards = {
      part: "awards",
      award: "Kỷ niệm chương, 2019",
      earlierAwards: "Giấy khen, 2021",
    };
    const partUrl = `/nominations/${id}/details?part=`;
    expect((await ask("details", { form: text })).location).toBe(`${partUrl}figures`);
    expect((await ask("details", { form: figures })).location).toBe(`${partUrl}awards`);
    expect((await ask("details", { form: awards })).location).toBe(`/nominations/${id}/report`);
    const { achievements, earlierAwards } = await read();
    expect(achievements.split("\n")).toEqual([
      "Sơ lược về đơn vị:",
      "Trồng cà phê từ 2015.",
      "",
      "Thành tích nổi bật:",
      "Xuất 18 tấn.",
      "",
      "Số liệu năm 2022:",
      "- Thành viên: 35 người (năm 2021: 30, tăng 17 %)",
      "- Doanh thu: 3.200 triệu đồng",
    ]);
    expect(earlierAwards).toBe("Kỷ niệm chương, 2019\nGiấy khen, 2021");
  });

  it("does not overwrite a concurrent edit until the officer has seen both versions", async () => {
    const { ask, read } = await officerRoutes();
    const seen = (await ask("details")).hidden("seen");
    const textForm = (about: string, seenBy = seen) => ({ part: "text", about, seen: seenBy });
    expect((await ask("details", { form: textForm("Của người này") })).status).toBe(303);
    // A double click resubmits the same form.
    expect((await ask("details", { form: textForm("Của người này") })).status).toBe(303);
    const conflict = await ask("details", { form: textForm("Của người kia") });
    expect([conflict.status, conflict.statuses.join()]).toEqual([
      422,
      expect.stringContaining("vừa được sửa ở nơi khác"),
    ]);
    expect(conflict.html).toContain("Của người kia");
    expect((await read()).achievements).toContain("Của người này");
    const again = textForm("Của người kia", conflict.hidden("seen"));
    expect((await ask("details", { form: again })).status).toBe(303);
    expect((await read()).achievements).toContain("Của người kia");
  });

  it("keeps the edits of both when two people save one part at the same time", async () => {
    const { ask, read } = await officerRoutes();
    const opened = await ask("details");
    const served = {
      part: "text",
      about: "",
      methods: "",
      seen: opened.hidden("seen"),
      formVersion: opened.hidden("formVersion"),
    };
    const pages = await Promise.all([
      ask("details", { form: { ...served, about: "Trồng cà phê" } }),
      ask("details", { form: { ...served, methods: "Bán chung" } }),
    ]);
    expect(pages.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([303, 422]);
    const conflict = pages.find(({ status }) => status === 422)!;
    const textOf = (name: string) => conflict.forms[0]!.querySelector(`#${name}`)!.textContent;
    const merged = {
      about: textOf("about"),
      methods: textOf("methods"),
      seen: conflict.hidden("seen"),
    };
    expect((await ask("details", { form: { ...served, ...merged } })).status).toBe(303);
    expect((await read()).report?.texts).toMatchObject({
      about: "Trồng cà phê",
      methods: "Bán chung",
    });
  });

  it("saves a non-numeric figure and asks for a number", async () => {
    const { ask } = await officerRoutes();
    const page = await ask("details", { form: { part: "figures", revenue: "khá", members: "35" } });
    expect([page.status, page.alerts.length]).toEqual([422, 1]);
    const again = await ask("details", { query: "part=figures" });
    expect(again.html).toContain('value="khá"');
    expect(again.html).toContain('value="35"');
  });

  it("separates the cells and bullets of pasted text", async () => {
    const { ask, read } = await officerRoutes();
    await ask("details", { form: { achievements: "2021\t120\t35\v\uf0b7\tXuất 18 tấn" } });
    expect((await read()).achievements).toBe("2021 120 35\n• Xuất 18 tấn");
  });

  it("flags an ambiguous figure without guessing, and shows how the others were parsed", async () => {
    const { ask, read } = await officerRoutes();
    const form = { part: "figures", revenue: "1,500", profit: "1.200.000.000", tax: "12 tỷ" };
    const page = await ask("details", { form });
    expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("“1500”")]);
    expect(page.alerts.join()).toContain("“1.200.000.000 đồng”");
    expect(page.html).toContain('value="1,500"');
    expect(page.text).toContain("Được hiểu là 12.000 triệu đồng");
    expect((await read()).achievements).not.toMatch(/Doanh thu|Lợi nhuận/u);
    await ask("details", { form: { ...form, revenue: "1500", profit: "1.200.000.000 đồng" } });
    expect((await read()).achievements).toContain("Lợi nhuận: 1.200 triệu đồng");
  });

  it("does not take a yearly income for a monthly one", async () => {
    const { ask, read } = await officerRoutes();
    const page = await ask("details", { form: { part: "figures", revenue: "2 tỷ một năm", income: "60 triệu/năm" } });

    expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("số tiền của một tháng")]);
    expect((await read()).achievements).toContain("Doanh thu: 2.000 triệu đồng");
    expect((await read()).achievements).not.toContain("Thu nhập");
  });

  it("warns once when a figure seems to use a different unit than the previous year", async () => {
    const { ask } = await officerRoutes();
    const form = { part: "figures", revenue: "3200000", "revenue-before": "2800" };
    const first = await ask("details", { form });
    expect(first.location).toBe(`/nominations/${id}/details?part=figures`);
    const shown = await ask("details", { query: "part=figures" });
    expect(shown.statuses.join()).toContain("có phải đã ghi bằng đồng?");
    expect((await ask("details", { form })).location).toContain("part=awards");
    await ask("details", { form: { ...form, revenue: "2800", "revenue-before": "3200000" } });
    expect((await ask("details", { query: "part=figures" })).text).not.toContain("giảm 100 %");
  });

  it("asks for the number of women workers once it breaks ties, explains why, and flags an impossible count", async () => {
    const { ask, read, setNow } = await officerRoutes();
    const page = () => ask("details", { query: "part=figures" });
    expect((await page()).html).not.toContain("Lao động nữ");
    setNow("2025-07-01T02:00:00.000Z");
    expect((await page()).html).toContain("Vì sao hỏi: khi các đơn vị bằng nhau");
    const form = { part: "figures", members: "35", revenue: "3,2 tỷ", workers: "20", women: "30" };
    expect((await ask("details", { form })).location).toContain("part=figures");
    expect((await page()).statuses.join()).toContain("số nữ không thể nhiều hơn tổng số");
    await ask("details", { form: { ...form, women: "15" } });
    expect((await read()).achievements).toContain("- Lao động nữ: 15 người");
  });

  it("is prefilled from the previous report", async () => {
    const deps = await officerRoutes();
    const report = {
      year: 2021,
      texts: { about: "Trồng cà phê." },
      figures: { revenue: { now: "2.800", before: "" } },
    };
    await deps.nominations.save({ after: aDraft({ id: anId("n", 2), report }), events: [] });
    expect((await deps.ask("details")).html).toContain("Trồng cà phê.");
    expect((await deps.ask("details", { query: "part=figures" })).html).toContain('value="2.800"');
  });

  it("reuses answers given for another award in the same year", async () => {
    const deps = await officerRoutes();
    const report = {
      year: 2022,
      texts: { achievements: "Xuất 18 tấn." },
      figures: { revenue: { now: "3.200", before: "2.800" } },
    };
    await deps.nominations.save({ after: aDraft({ id: anId("n", 2), report }), events: [] });
    const prefilled = await deps.ask("details");
    expect(prefilled.html).toContain("Xuất 18 tấn.");
    expect(prefilled.text).toContain("lấy từ báo cáo trước");
    await deps.ask("details", { form: { achievements: "Xuất 20 tấn.", later: "yes" } });
    expect((await deps.ask("details")).text).not.toContain("lấy từ báo cáo trước");
    expect((await deps.ask("details", { query: "part=figures" })).html).toContain('value="3.200"');
  });

  it("shows confirmed and declared awards apart, with no box for free text", async () => {
    const { ask } = await officerRoutes({
      earlierAwards: "Bằng khen của Chủ tịch Liên minh Hợp tác xã Việt Nam, 2020\nGiấy khen huyện",
    });
    const { html } = await ask("details", { query: "part=awards" });
    expect(html).toMatch(/<input type="checkbox"[^>]*value="Bằng khen[^>]*2020"[^>]*checked/u);
    expect(html).toMatch(/Tự khai.*name="earlierAwards" value="Giấy khen huyện" checked/su);
    expect(html).not.toContain("<textarea");
  });
});
