import { describe, expect, it } from "vitest";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { grantedAwardCodes } from "#schemas/catalogue/awards.ts";
import { awardConditionsOn } from "#schemas/catalogue/awards/conditions.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { officerFixture } from "#test/support/officer-fixture.ts";
import { officerRoutes } from "#test/support/officer-routes.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { registryInMemory } from "#test/support/registry-in-memory.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { seedScale } from "../scores/scale-fixture.ts";

const startForm = {
  id: anId("n", 7),
  season: "nam-2022",
  award: "MERIT_CHAIR",
  who: "person",
  personName: "Trần Văn Bình",
  position: "Giám đốc",
};

describe("starting a nomination", () => {
  it("offers the awards of an open season, and leaves out a closed one", async () => {
    const { ask, setNow } = await officerRoutes();
    const open = await ask("start");
    expect(open.links.map(({ href }) => href)).toContain("/nominations/new?season=nam-2022&award=FLAG_VCA");
    setNow("2022-12-16T02:00:00.000Z");
    const closed = await ask("start");
    expect(closed.links.filter(({ href }) => href.includes("award="))).toEqual([]);
    expect(closed.text).toContain("không có đợt xét nào");
    expect(closed.text).not.toContain("Năm 2022");
  });

  it("lists an award once with its conditions, and asks for the season if several offer it", async () => {
    const deps = officerFixture();
    const annual = (await deps.registry.findSeason("nam-2022"))!;
    const second = { ...annual, id: "dot-xuat", name: "Đột xuất", awards: ["MERIT_CHAIR"] };
    const registry = registryInMemory({ ...sampleRegistry, seasons: [annual, second] });
    const start = async (query: string, form?: Record<string, string>) =>
      parsePage(
        await startNomination(
          { ...deps, registry },
          aSignedInRequest(signedInAs("hoa"), {
            query: new URLSearchParams(query),
            ...(form && { method: "POST", form: new URLSearchParams(form) }),
          }),
        ),
      );
    const { links, tasks } = await start("");
    expect(links.filter(({ href }) => href.includes("MERIT_CHAIR"))).toEqual([
      { text: "Bằng khen của Chủ tịch", href: "/nominations/new?award=MERIT_CHAIR" },
    ]);
    expect(tasks).toContain("Cờ thi đuaDẫn đầu cụm thi đua, được cụm bình xét, suy tôn.");
    expect((await start("award=FLAG_VCA")).html).toContain('hidden" name="season" value="nam-2022"');

    const { season: _unchosen, ...form } = startForm;
    const refused = await start("award=MERIT_CHAIR", form);
    expect([refused.status, refused.labelled("Họ và tên")?.getAttribute("value")]).toEqual([422, form.personName]);
    expect(refused.alerts.join()).toContain("Chọn đợt xét");
    const nameless = await start("award=MERIT_CHAIR", {
      ...form,
      season: second.id,
      personName: "",
    });
    expect(nameless.labelled("Đột xuất")?.hasAttribute("checked")).toBe(true);
    await start("award=MERIT_CHAIR", { ...form, season: second.id });
    expect((await deps.nominations.find(form.id))?.seasonId).toBe(second.id);
  });

  it("states the conditions of the day", () => {
    expect(awardConditionsOn("TEAM_ADV", "2023-12-31").vi).not.toContain("70%");
    expect(awardConditionsOn("TEAM_ADV", "2024-01-01").vi).toContain("70%");
  });

  it("lists the documents to prepare, and says which can be generated", async () => {
    const { ask } = await officerRoutes();
    const { html } = await ask("start", { query: "season=nam-2022&award=FLAG_VCA" });
    expect(html).toContain("<li>Biên bản bình xét của đơn vị</li>");
    expect(html).toContain("Chưa có báo cáo thành tích, tờ trình thì hệ thống soạn giúp");
  });

  it("asks for no score sheet where the cluster scores by its own criteria", async () => {
    const deps = await deskFixture();
    await seedScale(deps);
    const query = new URLSearchParams("season=nam-2022&award=FLAG_VCA");
    const { html } = parsePage(await startNomination(deps, aSignedInRequest(signedInAs("hoa"), { query })));
    expect(html).toContain("<li>Biên bản bình xét của đơn vị</li>");
    expect(html).not.toContain("<li>Bảng chấm điểm</li>");
    expect(html).toContain("theo thang của cụm");
    await deps.close();
  });

  it("creates one draft per form, even if it is resubmitted", async () => {
    const { ask, nominations } = await officerRoutes();
    const both = await Promise.all([ask("start", { form: startForm }), ask("start", { form: startForm })]);
    expect(both.map(({ location }) => location)).toEqual([1, 2].map(() => `/nominations/${startForm.id}`));
    expect((await nominations.listByOwner("htx-po-ko")).items).toHaveLength(2);
    expect(await nominations.find(startForm.id)).toMatchObject({
      state: "draft",
      allianceId: "lm-kon-tum",
      nominee: { kind: "individual", name: "Trần Văn Bình", position: "Giám đốc" },
    });
  });

  it("does not lead to a draft of another organisation under the same id", async () => {
    const { ask } = await officerRoutes();
    await ask("start", { form: startForm });
    await expect(ask("start", { by: signedInAs("khac"), form: startForm })).rejects.toMatchObject({
      name: "StaleWrite",
    });
  });

  it("prefills earlier awards from the registry", async () => {
    const { ask, nominations } = await officerRoutes();
    await ask("start", { form: { ...startForm, who: "unit" } });
    expect((await nominations.find(startForm.id))!.earlierAwards).toBe(
      "Bằng khen của Chủ tịch Liên minh Hợp tác xã Việt Nam, 2020",
    );
  });

  it.each([
    ["no nominee was chosen", { who: "" }, "Chọn đề nghị cho ai"],
    ["the name is empty", { personName: "  " }, "Điền tên"],
    ["the position is empty", { position: "" }, "Điền chức vụ"],
    ["the medal was granted before", { award: "MEDAL_COOP", personName: "Nguyễn Thị Hoa" }, "đã được tặng năm 2019"],
  ])("shows a field error when %s", async (_when, overrides, message) => {
    const { ask, nominations } = await officerRoutes();
    const page = await ask("start", { form: { ...startForm, ...overrides } });
    expect(page.status).toBe(422);
    expect(page.alerts.join()).toContain(message);
    expect(page.hidden("id")).toBe(startForm.id);
    expect(await nominations.find(startForm.id)).toBeUndefined();
  });
});

it.each(["2022-10-10", "2024-01-01", "2026-12-28"])("no two awards read alike on %s", (day) => {
  for (const language of ["vi", "en"] as const)
    expect(new Set(grantedAwardCodes.map((award) => awardConditionsOn(award, day)[language])).size).toBe(
      grantedAwardCodes.length,
    );
});
