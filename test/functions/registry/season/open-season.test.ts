import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openSeason } from "../../../../functions/registry/season/open-season.ts";
import { visitBy } from "../../../support/a-request.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
});
afterAll(() => world.close());

const visit = (fields?: URLSearchParams, who = "desk", like = "nam-2022") =>
  openSeason(world)(
    visitBy(signedIn(who), {
      method: fields ? "POST" : "GET",
      query: new URLSearchParams({ like }),
      ...(fields && { form: fields }),
    }),
  );

/** Like which season the form is filled in for whoever names none. */
const likeNow = async () => {
  const { headers } = await openSeason(world)(visitBy(signedIn("desk")));
  return new URL(headers?.["location"] ?? "", "https://a.example").searchParams.get("like") ?? "";
};

/** What a browser would post of the form as it is shown, with some fields typed over. */
const filled = async (over: Record<string, string> = {}, like?: string) => {
  const form = parse(String((await visit(undefined, "desk", like)).body)).querySelector(
    "form.confirm",
  );
  const fields = new URLSearchParams();
  for (const input of form?.querySelectorAll("input") ?? []) {
    const [name = "", type] = [input.getAttribute("name"), input.getAttribute("type")];
    const chosen = (type !== "radio" && type !== "checkbox") || input.hasAttribute("checked");
    if (chosen) fields.append(name, over[name] ?? input.getAttribute("value") ?? "");
  }
  return fields;
};

describe("opening a season", () => {
  it("is filled in like the last annual one, whatever came in between", async () => {
    expect(String((await visit(undefined, "desk", await likeNow())).body)).toContain(
      "theo đợt “Năm 2022”",
    );
  });

  it("opens one season for whoever goes back and presses again, also the first", async () => {
    const before = world;
    world = await storedWorld({ ...invented, seasons: [], campaigns: [] });
    try {
      for (const opened of [1, 2]) {
        const like = await likeNow();
        const first = await visit(await filled({}, like));
        // The browser asks for the address anew, and shows what it answers now.
        const again = await visit(await filled({}, like));
        expect([first.status, again]).toEqual([303, first]);
        expect(await world.registry.seasons()).toHaveLength(opened);
      }
    } finally {
      await world.close();
      world = before;
    }
  });

  it("takes the last one a year later by one click, and a second click opens no other", async () => {
    const fields = await filled({ published: "10" });
    expect((await visit(fields)).status).toBe(303);
    expect((await visit(fields)).status).toBe(303);
    expect(await world.registry.season("nam-2023")).toMatchObject({
      name: "Năm 2023",
      year: 2023,
      opens: "2023-01-01",
      closes: "2023-12-31",
      campaignId: "phong-trao",
      flagsPerCluster: 2,
      awards: ["FLAG_VCA", "MERIT_CHAIR", "MEDAL_COOP"],
      daysPublished: 10,
    });
    expect((await world.registry.seasons()).filter(({ year }) => year === 2023)).toHaveLength(1);
  });

  it("says at its field what does not fit, and keeps what was typed", async () => {
    const cases = [
      [{ name: "Năm 2022" }, "Đã có đợt xét tên này"],
      [{ name: "Muộn", closes: "2022-01-01" }, "phải sau ngày bắt đầu"],
      [{ name: "Muộn", opens: "2026-02-01", closes: "2026-03-01" }, "phải có hiệu lực"],
      [{ name: "Muộn", year: "hai" }, "bốn chữ số"],
      [{ name: "Muộn", flags: "0" }, "từ 1 đến 50"],
      [{ name: "Muộn", published: "0" }, "từ 1 đến 30"],
      [{ name: "Muộn", opens: "2022-12-01" }, "trước khi năm công tác được xét bắt đầu"],
    ] as const;
    for (const [over, said] of cases) {
      const reply = await visit(await filled(over));
      expect(reply.status).toBe(422);
      expect(String(reply.body)).toContain(said);
      expect(String(reply.body)).toContain(`value="${over.name}"`);
    }
  });

  it("begins a campaign with it where none goes on", async () => {
    const fields = await filled({ name: "Năm 2026", opens: "2026-01-01", closes: "2026-12-01" });
    fields.set("campaign", "new");
    expect((await visit(fields)).status).toBe(422);
    fields.set("campaignName", "Hợp tác xã đổi mới");
    fields.set("campaignFrom", "2026-01-01");
    fields.set("campaignUntil", "2030-12-31");
    expect((await visit(fields)).status).toBe(303);
    expect(await world.registry.campaign("hop-tac-xa-doi-moi")).toMatchObject({
      until: "2030-12-31",
    });
  });

  it("offers the campaign of a year again with the season of the next", async () => {
    await world.registry.keep(
      {
        seasons: [
          {
            id: "thi-dua-2030",
            name: "Thi đua 2030",
            kind: "annual",
            year: 2030,
            campaignId: "phong-trao-2030",
            opens: "2030-12-01",
            closes: "2031-02-28",
            awards: ["MERIT_CHAIR"],
            flagsPerCluster: 3,
          },
        ],
        campaigns: [
          {
            id: "phong-trao-2030",
            name: "Phong trào 2030",
            from: "2030-01-01",
            until: "2031-02-28",
          },
        ],
      },
      { kind: "added", actor: { kind: "system" }, facts: {} },
    );
    const fields = await filled({}, "thi-dua-2030");
    // The name of the one that ended would bring its days back.
    fields.set("campaignName", "Phong trào 2030");
    expect((await visit(fields)).status).toBe(422);
    fields.set("campaignName", "Phong trào 2031");
    expect((await visit(fields)).status).toBe(303);
    expect(await world.registry.campaign("phong-trao-2031")).toMatchObject({
      from: "2031-01-01",
      until: "2032-02-28",
    });
  });

  it("is for the desk and administrators", async () => {
    await expect(visit(undefined, "lan")).rejects.toMatchObject({ name: "Forbidden" });
  });
});
