// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { resumeAfterHold } from "#functions/nominations/eligibility/freeze.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { serveSeasonEdit } from "#functions/seasons/edit/serve-season-edit.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat } from "#schemas/work/obligation.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";

const season = sampleRegistry.seasons.find(({ id }) => id === "nam-2022")!;
const id = anId("n", 1);
const reason = "Theo lịch của Hội đồng";
/** Twenty working days after 10 October. */
const ownDay = "2022-11-07";
const stall = "chưa mở phiên Hội đồng";

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
  const people = [{ id: "quan-tri", name: "Đỗ Thị Quản", email: "quan-tri@lmhtxvn.example" }];
  const roles = [{ ...administratorSeat, personId: "quan-tri", from: "2022-01-01" }];
  await deps.importRegistryFile(RegistryFile.parse({ people, roles }));
});
afterEach(() => deps.close());

const asDesk = (changes = {}) => aSignedInRequest(signedInAs("desk"), changes);
const send = (form?: URLSearchParams) =>
  serveSeasonEdit(deps, asDesk({ params: { season: season.id }, ...(form && { method: "POST", form }) }));
const edit = async (fields: Record<string, string>) => send(fillServedForm(await send(), { reason, ...fields }));
const loadFile = (changes: object) =>
  deps.importRegistryFile(RegistryFile.parse({ seasons: [{ ...season, ...changes }] }));

async function setDay(councilMeets: string) {
  expect((await edit({ councilMeets })).status).toBe(303);
  await sweepLater(deps);
}

async function sweepOn(day: string) {
  deps.setNow(`${day}T03:00:00.000Z`);
  await sweepLater(deps);
}

async function reachCouncil(number = 1) {
  const nominee = { kind: "collective", name: `Tổ sản xuất ${number}`, organisationId: "htx-po-ko" } as const;
  const changes = { id: anId("n", number), award: "MERIT_BCH", nominee, visit: 0, clusterId: undefined } as const;
  await deps.nominations.save({ after: aNominationInStage(deps.clock.now(), ["council-vote"], changes), events: [] });
  await openStage(deps, { nominationId: changes.id, current: 0, visit: 1, taskToken: "token" });
}

const findDossier = async () => (await deps.nominations.find(id))!;
const findDueDay = async () => toLocalDate((await findDossier()).due!);
const findDay = async () => (await deps.registry.findSeason(season.id))?.councilMeets;
const openDossier = (who: string) => showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id } }));
const readLog = async () => parsePage(await showSeatLog(deps, asDesk())).text;
const listDigests = () => deps.mails.filter(({ kind, to }) => kind === "daily" && to.personId === "desk");
const listNotices = () =>
  deps.mails.filter(({ kind, to }) => kind === "season-changed" && to.personId === "quan-tri").map(({ text }) => text);

describe("the season's form", () => {
  it.each(["31/12/2021", "01/07/2023"])("refuses %s, and names the range", async (councilMeets) => {
    const { status, text } = parsePage(await withoutWrites(deps, () => edit({ councilMeets })));
    expect([status, text]).toEqual([422, expect.stringContaining("từ 01/01/2022 đến 30/06/2023")]);
  });

  it("keeps the day if a post lacks the field", async () => {
    await setDay("10/01/2023");
    const partialForm = fillServedForm(await send(), { reason, flags: "4" });
    partialForm.delete("councilMeets");

    expect((await send(partialForm)).status).toBe(303);
    expect((await send(new URLSearchParams({ reason, closes: "2022-12-30", warned: "none" }))).status).toBe(303);
    expect(await findDay()).toBe("2023-01-10");
  });

  it("logs each change", async () => {
    await setDay("10/01/2023");
    await setDay("");
    expect(await readLog()).toMatch(/họp: 10\/01\/2023 → để trống.*họp: để trống → 10\/01\/2023/su);
  });
});

describe("a registry file", () => {
  it("logs a new day once, and keeps it if a later file has none", async () => {
    await loadFile({ councilMeets: "2023-01-10" });
    await loadFile({ councilMeets: "2023-01-10" });
    await loadFile({ flagsPerCluster: 4 });

    expect(await deps.registry.findSeason(season.id)).toMatchObject({ councilMeets: "2023-01-10", flagsPerCluster: 4 });
    expect((await readLog()).match(/→ 10\/01\/2023/gu)).toHaveLength(1);
  });

  it("does not overwrite the day from the form", async () => {
    await setDay("10/01/2023");
    await loadFile({ councilMeets: "2023-02-10" });
    expect(await findDay()).toBe("2023-01-10");
  });

  it("cannot leave the stored day outside its range", async () => {
    await loadFile({ councilMeets: "2023-06-30" });
    await expect(loadFile({ closes: "2022-10-31" })).rejects.toThrow("meets on 2023-06-30");
  });

  it.each([
    ["councilMeets", { ...season, councilMeets: "2023-07-01" }],
    ["councilMeets", { ...aProvincialSeason(), councilMeets: "2023-01-10" }],
    ["closes", { ...season, closes: "soon", councilMeets: "2023-01-10" }],
  ])("is refused for a wrong %s", (field, wrong) => {
    expect(RegistryFile.safeParse({ seasons: [wrong] }).error?.issues).toMatchObject([{ path: ["seasons", 0, field] }]);
  });
});

describe("without a day", () => {
  beforeEach(() => reachCouncil());

  it("keeps the stage's own deadline, and links the task to the field", async () => {
    await sweepOn("2022-10-11");
    expect(await findDueDay()).toBe(ownDay);
    expect((await showHome(deps, asDesk())).body).toContain("/registry/seasons/nam-2022#councilMeets");
  });

  it("offers the field as a stall's remedy", async () => {
    await sweepOn("2022-11-08");
    expect((await openDossier("desk")).body).toMatch(/#councilMeets"[^>]*>Ghi ngày Hội đồng họp/u);
  });
});

describe("with a day", () => {
  beforeEach(async () => {
    await setDay("10/01/2023");
    await reachCouncil();
  });

  it("is due five working days after it, and names it to the unit", async () => {
    expect(await findDueDay()).toBe("2023-01-17");
    expect(parsePage(await openDossier("hoa")).text).toContain("Hội đồng dự kiến họp ngày 10/01/2023.");
  });

  it("first asks the desk three working days before it", async () => {
    await sweepOn("2023-01-04");
    expect(parsePage(await showHome(deps, asDesk())).text).toContain("Chưa cần làm ngay. Hội đồng dự kiến họp");
    expect(listDigests()).toEqual([]);

    await sweepOn("2023-01-05");
    expect(listDigests()).toMatchObject([{ text: expect.stringContaining("17/01/2023") }]);
  });

  it("shows a forgotten vote on the board", async () => {
    const readBoard = async () =>
      parsePage(await showDesk(deps, asDesk({ query: new URLSearchParams("overdue=yes") }))).text;
    await sweepOn("2023-01-17");
    expect(await readBoard()).not.toContain("Tổ sản xuất 1");

    await sweepOn("2023-01-18");
    expect(await readBoard()).toContain("Tổ sản xuất 1");
    expect(parsePage(await openDossier("desk")).text).toContain(stall);
  });

  it.each([
    ["2022-10-11", "10/02/2023", "2023-02-17"],
    ["2022-10-11", "01/12/2022", "2022-12-08"],
    ["2022-10-11", "", ownDay],
    ["2022-12-01", "", "2022-12-08"],
  ])("follows a change on %s to “%s” once, and emails no administrator", async (today, day, due) => {
    await sweepOn(today);
    await setDay(day);
    await sweepLater(deps);

    expect(await findDueDay()).toBe(due);
    expect((await deps.nominations.findStage(id, 1))?.due).toContain(due);
    expect((await findDossier()).wait?.extensions).toHaveLength(1);
    expect(deps.mails.filter(({ kind }) => kind === "season-changed")).toEqual([]);
  });

  it("does not follow the season's last day", async () => {
    await edit({ closes: "28/02/2023" });
    await sweepLater(deps);
    expect(await findDueDay()).toBe("2023-01-17");
  });

  async function liftHold(from: string, until: string) {
    deps.setNow(`${until}T03:00:00.000Z`);
    const [before, stage] = [await findDossier(), await deps.nominations.findStage(id, 1)];
    const held = { ...before, objected: `${from}T03:00:00.000Z` };
    await saveEdit(deps, { before, events: [], after: resumeAfterHold(held, before, stage, deps.clock.now()) });
  }

  it("adds an earlier hold's days only to the vote's own deadline", async () => {
    await liftHold("2022-10-11", "2022-10-25");
    expect(await findDueDay()).toBe("2023-01-17");

    await setDay("");
    expect(await findDueDay()).toBe("2022-11-21");
  });

  it("leaves five working days after a hold that lasted beyond it", async () => {
    await liftHold("2022-12-01", "2023-02-01");
    expect(await findDueDay()).toBe("2023-02-08");
  });
});

describe("a day that is entered for late dossiers", () => {
  beforeEach(async () => {
    await reachCouncil(1);
    await reachCouncil(2);
    await sweepOn("2022-11-21");
  });

  it("is told once to an administrator, with its author", async () => {
    await setDay("10/01/2023");
    await sweepLater(deps);
    expect(listNotices()).toEqual([expect.stringContaining(`${signedInAs("desk").person.name} đã ghi ngày`)]);
    expect(parsePage(await openDossier("desk")).text).not.toContain(stall);
  });

  it("is told if a registry file brought it", async () => {
    await loadFile({ councilMeets: "2023-01-10" });
    await sweepLater(deps);
    expect(listNotices()).toEqual([expect.stringContaining("Tệp danh bạ")]);
  });

  it("is told again when a postponement clears them again", async () => {
    await setDay("01/12/2022");
    await sweepOn("2022-12-09");
    await setDay("10/01/2023");
    expect(listNotices()).toHaveLength(2);
  });

  it("takes the task back from the administrators", async () => {
    await sweepLater(deps);
    expect((await findDossier()).wait?.passedOn?.to).toBe("administrator");

    await setDay("10/01/2023");
    expect((await findDossier()).wait?.passedOn).toBeUndefined();
  });

  it("leaves them late if it is long past", async () => {
    await setDay("01/11/2022");
    await setDay("");
    expect([await findDueDay(), listNotices()]).toEqual([ownDay, []]);
  });
});
