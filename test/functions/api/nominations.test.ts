import { describe, expect, it } from "vitest";
import { listNominations } from "#functions/api/list-nominations.ts";
import { NominationResponse, NominationsResponse } from "#functions/api/nomination-response.ts";
import { showNomination } from "#functions/api/show-nomination.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { requiredFlagSlots } from "#test/support/a-nomination.ts";
import { draftId as id, officerRoutes } from "#test/support/officer-routes.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const returned: Partial<Nomination> = {
  state: "returned",
  since: "2022-10-05T02:00:00.000Z",
  dossierVersion: 1,
  visit: 2,
  route: [{ name: "province-review", secondsToAnswer: 1 }],
  due: "2022-10-10T16:59:59.999Z",
  holder: { role: "officer", organisationId: "htx-po-ko" },
  returnReasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }],
};

const setUp = async (...args: Parameters<typeof officerRoutes>) => {
  const routes = await officerRoutes(...args);
  const callOperation = async (operation: ReturnType<typeof showNomination>, params: object, by: Viewer) => {
    const input = { params: { ...params }, viewer: () => Promise.resolve(by) };
    const answer = await operation.serve(input);
    if (answer.outcome !== "answered") throw new Error(answer.outcome);
    return answer.answer;
  };
  return {
    ...routes,
    show: async (by: Viewer = signedInAs("hoa"), language = "vi") =>
      NominationResponse.parse(await callOperation(showNomination(routes), { id, language }, by)),
    list: async (by: Viewer, params = {}) =>
      NominationsResponse.parse(await callOperation(listNominations(routes), params, by)),
  };
};

describe("the nomination API", () => {
  it("returns a draft's missing items and planned route", async () => {
    const { show, fill } = await setUp();
    await fill(id, "minutes");
    const nomination = await show();
    expect(nomination).toMatchObject({
      state: "draft",
      next: "province-review",
      overdue: false,
      returnReasons: [],
      season: { id: "nam-2022", name: "Năm 2022" },
      organisation: { id: "htx-po-ko", name: "HTX Pô Kô" },
      missing: {
        fields: ["achievements"],
        papers: requiredFlagSlots.filter((slot) => slot !== "minutes"),
      },
      files: [{ slot: "minutes", name: "minutes.pdf" }],
    });
    expect(nomination.track.map(({ state }) => state)).toEqual(["current", ...Array<string>(5).fill("todo")]);
    expect(nomination.holder).toBeUndefined();
  });

  it("returns the reasons, holder, deadline and next stage of a returned nomination", async () => {
    const { show, setNow } = await setUp(returned);
    expect(await show()).toMatchObject({
      state: "returned",
      stage: "province-review",
      next: "province-review",
      due: returned.due,
      daysLeft: 5,
      returnReasons: returned.returnReasons,
      holder: { role: "officer", organisation: { name: "HTX Pô Kô" }, people: ["Y Hoa"] },
    });
    setNow("2022-10-11T02:00:00.000Z");
    expect(await show()).toMatchObject({ overdue: true, daysLeft: -1 });
  });

  it("shows missing items only to people who can edit the draft", async () => {
    const { show } = await setUp();
    for (const by of [signedInAs("desk"), signedInAs("lan")]) {
      expect((await show(by)).missing).toBeUndefined();
    }
  });

  it("returns NotFound to another cooperative", async () => {
    const { show } = await setUp();
    await expect(show(signedInAs("khac"))).rejects.toMatchObject({ name: "NotFound" });
  });

  it("links to the decision once issued, with no next stage or holder", async () => {
    const { show } = await setUp({
      state: "closed",
      ending: "decided",
      decisionNumber: "178/QĐ-LMHTXVN",
    });
    const nomination = await show();
    expect(nomination.decision).toEqual({ number: "178/QĐ-LMHTXVN", path: "/verify/178/2022" });
    expect([nomination.next, nomination.missing, nomination.holder]).toEqual([undefined, undefined, undefined]);
  });

  it("returns the timeline in the requested language", async () => {
    const { show, ask, fill } = await setUp({ achievements: "Tăng 20 %" });
    await fill(id, ...requiredFlagSlots);
    await ask("submit", { form: { seen: (await ask("submit")).hidden("seen") } });
    const findTimelineEntry = async (language: "vi" | "en") =>
      (await show(signedInAs("hoa"), language)).timeline.find(({ by }) => by === "Y Hoa, HTX Pô Kô");
    const [inVietnamese, inEnglish] = [await findTimelineEntry("vi"), await findTimelineEntry("en")];
    expect(inVietnamese?.title).toMatch(/\S/u);
    expect(inEnglish?.title).not.toBe(inVietnamese?.title);
  });
});

describe("the nomination list API", () => {
  it("defaults to the caller's own list and forbids lists of other roles", async () => {
    const { list } = await setUp();
    expect(await list(signedInAs("hoa"))).toMatchObject({
      list: "own",
      items: [{ id, state: "draft" }],
    });
    expect((await list(signedInAs("khac"))).items).toEqual([]);
    expect(await list(signedInAs("lan"))).toEqual({ list: "waiting", items: [] });
    for (const [by, listName] of [
      [signedInAs("hoa"), "open"],
      [signedInAs("hoa"), "waiting"],
      [signedInAs("lan"), "own"],
      [signedInAs("desk"), "own"],
    ] as const) {
      await expect(list(by, { list: listName })).rejects.toMatchObject({ name: "Forbidden" });
    }
    const viewerWithoutSeats = { person: signedInAs("hoa").person, seats: [] };
    await expect(list(viewerWithoutSeats)).rejects.toMatchObject({ name: "Forbidden" });
  });

  it.each(["yes", "true"])("leaves out a nomination without a stall for stalled=%s", async (stalled) => {
    const { list } = await setUp(returned);
    expect(await list(signedInAs("desk"), { stalled })).toEqual({ list: "open", items: [] });
  });

  const closed = { ...returned, state: "closed", ending: "withdrawn", holder: undefined, due: undefined } as const;

  it.each([
    { by: "hoa", changes: {}, params: {}, list: "own", found: 1 },
    { by: "khac", changes: returned, params: {}, list: "own", found: 0 },
    { by: "lan", changes: returned, params: {}, list: "waiting", found: 1 },
    { by: "lan", changes: returned, params: { list: "waiting" }, list: "waiting", found: 0 },
    { by: "desk", changes: returned, params: { reference: "2022/1" }, list: "open", found: 1 },
    { by: "desk", changes: returned, params: { reference: "22-0002" }, list: "open", found: 0 },
    { by: "desk", changes: returned, params: { province: "gia lai" }, list: "open", found: 0 },
    { by: "desk", changes: returned, params: { overdue: "yes" }, list: "open", found: 0 },
    { by: "desk", changes: closed, params: {}, list: "all", found: 1 },
    { by: "desk", changes: closed, params: { list: "all" }, list: "all", found: 1 },
    { by: "desk", changes: closed, params: { list: "open" }, list: "open", found: 0 },
  ])("finds $found by reference for $by, with $params, in the state $changes.state", async (row) => {
    const { list } = await setUp({ ...row.changes, reference: "22-0001" });
    const page = await list(signedInAs(row.by), { reference: "22-0001", ...row.params });
    expect(page).toMatchObject({ list: row.list, items: row.found > 0 ? [{ id }] : [] });
  });

  it("refuses a reference without its year", async () => {
    const operation = listNominations(await setUp());
    const viewer = () => Promise.resolve(signedInAs("desk"));
    const refusal = await operation.serve({ params: { reference: "0001" }, viewer });
    expect(refusal).toMatchObject({ status: 400, facts: { parameter: "reference" } });
  });

  it("supports the same filters as the desk's board", async () => {
    const { list, setNow } = await setUp(returned);
    const countMatches = async (params: object, by: Viewer = signedInAs("desk")) =>
      (await list(by, params)).items.length;
    expect(await countMatches({})).toBe(1);
    expect(await countMatches({ stage: "returned", province: "kon tum", season: "nam-2022" })).toBe(1);
    expect(await countMatches({ stage: "province-review" })).toBe(0);
    expect(await countMatches({ overdue: "yes" })).toBe(0);
    expect(await countMatches({ province: "gia lai" }, signedInAs("hoa"))).toBe(0);
    setNow("2022-10-11T02:00:00.000Z");
    expect(await countMatches({ overdue: "yes" })).toBe(1);
    expect(await countMatches({ overdue: "true" })).toBe(1);
    expect(await countMatches({ frozen: "true" })).toBe(0);
    expect((await list(signedInAs("desk"))).items[0]).toMatchObject({
      overdue: true,
      unreached: [],
      holder: { people: ["Y Hoa"] },
    });
    expect((await list(signedInAs("hoa"))).items[0]?.holder).not.toHaveProperty("people");
  });
});
