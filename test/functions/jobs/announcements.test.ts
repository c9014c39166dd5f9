// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.ts";
import { listPledgeInvitees } from "#functions/campaigns/pledge-invitations.ts";
import { registerUnit } from "#functions/campaigns/register/register-unit.ts";
import { sendMail } from "#functions/jobs/email/send-mail.ts";
import { announceLastDay } from "#functions/seasons/edit/season-drafts.ts";
import { openProvinceSeason } from "#functions/seasons/open-province-season.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { registrationForm } from "#test/functions/campaigns/campaign-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { postPledge, postSeason, serveKonTum } from "#test/support/announcements.ts";
import { sweepLater } from "#test/support/cut-off.ts";
import { registryWithoutClusters, visitNational, visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { createMailPorts, type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
let outbox: RealOutbox;

// Seven officers, of whom three a day are emailed, from 10 October.
beforeEach(async () => {
  deps = await storedFixture(registryWithoutClusters);
  await serveKonTum(deps, 7);
  outbox = await startRealOutbox(deps, 10);
  Object.assign(deps, outbox.ports);
});
afterEach(() => Promise.all([outbox.close(), deps.close()]));

const listSent = (prefix = "") => outbox.sent.filter(({ id }) => id.startsWith(prefix));

/** Returns how many emails have left after each further day. */
async function passDays(count: number, prefix?: string): Promise<number[]> {
  const totals = [];
  for (let day = 0; day < count; day += 1) {
    deps.setNow(addSeconds(deps.clock.now(), 86_400 + 60));
    await sendMail(deps);
    totals.push(listSent(prefix).length);
  }
  return totals;
}

const loadSeason = async () => (await deps.registry.findSeason("lm-kon-tum-nam-2022"))!;

async function changeSeason(change: Partial<Season>): Promise<void> {
  const season = { ...(await loadSeason()), ...change };
  const facts = { name: season.name, season: season.id };
  await deps.registry.saveEdit({ seasons: [season] }, { kind: "corrected", actor: { kind: "system" }, facts });
}

describe("a season's announcement", () => {
  it("takes three tenths of the limit a day, also if the form and the sweep repeat it", async () => {
    await postSeason(deps, "2022-12-15");
    await postSeason(deps, "2022-12-15");
    await sweepLater(deps);
    expect(listSent("season-opened")).toHaveLength(3);
    expect(await passDays(3, "season-opened")).toEqual([6, 7, 7]);
  });

  it("is not late while it waits for its day, but is an hour after that", async () => {
    await postSeason(deps, "2022-12-15");
    const lastHour = addSeconds(deps.clock.now(), 23 * 3_600);
    expect((await deps.mailRecords.findOldestUnsentTime())! > lastHour).toBe(true);
    expect((await deps.mailRecords.listUndelivered(lastHour)).size).toBe(0);
    expect((await deps.mailRecords.listDelayed(addSeconds(lastHour, 2 * 3_600))).items).toHaveLength(3);
  });

  it("still leaves on the season's last day, and not after it", async () => {
    await postSeason(deps, "2022-10-11");
    expect(await passDays(2)).toEqual([6, 6]);
    expect(await deps.mailRecords.findOldestUnsentTime()).toBeUndefined();
  });

  it("stops when the season is removed", async () => {
    await postSeason(deps, "2022-12-15");
    await changeSeason({ removed: true });
    expect(await passDays(2)).toEqual([3, 3]);
  });

  it("has the season's name of the day on which it leaves", async () => {
    await postSeason(deps, "2022-12-15");
    await changeSeason({ name: "Renamed" });
    await passDays(1);
    expect(outbox.sent.map(({ body }) => body.includes("Renamed"))).toEqual([false, false, false, true, true, true]);
  });
});

it("spreads the news of a changed last day too, and tells the reviewer first", async () => {
  await postSeason(deps, "2022-12-15");
  const season = await loadSeason();
  const draft = { seasonId: season.id, award: "COMMENDATION", ownerId: "htx-kon-tum", createdAt: deps.clock.now() };
  await deps.nominations.save({ after: aDraft(draft), events: [] });
  await announceLastDay(deps, season, "admin");
  expect(listSent("last-day").map(({ to }) => to)).toContain("lan@kontum.example");
  expect([listSent("last-day").length, ...(await passDays(1, "last-day"))]).toEqual([3, 6]);
});

describe("a pledge's invitation", () => {
  it("names a deadline that was extended while it waited", async () => {
    await postPledge(deps, "2022-10-10");
    await postPledge(deps, "2022-11-30");
    expect([outbox.sent.length, ...(await passDays(2))]).toEqual([3, 6, 7]);
    expect(outbox.sent.filter(({ body }) => body.includes("30/11/2022"))).toHaveLength(4);
  });

  it("is dropped after the last day, and an extension invites exactly those who had none", async () => {
    await postPledge(deps, "2022-10-10");
    expect(await passDays(2)).toEqual([3, 3]);

    expect((await postPledge(deps, "2022-11-30")).headers?.["location"]).toContain("asked=4");
    expect([outbox.sent.length, ...(await passDays(2))]).toEqual([6, 7, 7]);
    expect(new Set(outbox.sent.map(({ to }) => to)).size).toBe(7);
  });

  it("is sent by an extension if it expired in an outage", async () => {
    outbox.service.isDown = true;
    await postPledge(deps, "2022-11-30");
    deps.setNow("2022-11-01T03:00:00.000Z");
    await sendMail(deps);
    outbox.service.isDown = false;
    expect(await passDays(1)).toEqual([0]);

    await postPledge(deps, "2022-12-15");
    expect([outbox.sent.length, ...(await passDays(2))]).toEqual([3, 6, 7]);
  });

  it("is dropped once the unit has signed, and no extension repeats it", async () => {
    await postPledge(deps, "2022-11-30");
    const [year] = await deps.registry.listCampaignYears();
    const form = { ...registrationForm, titles: "FLAG_PROVINCE", signer: "A Blong" };
    await registerUnit(deps, visitProvince("lan", { params: { campaign: year!.id, unit: "htx-kon-tum" }, form }));
    const before = outbox.sent.length;

    await passDays(2);
    await postPledge(deps, "2022-12-15");
    await passDays(2);
    expect(outbox.sent.slice(before).filter(({ to }) => to.startsWith("can-bo-"))).toEqual([]);
  });

  it("leaves at once if it has a personal link", async () => {
    await deps.importRegistryFile(sampleRegistry);
    await postPledge(deps, "2022-11-30");
    const count = (await listPledgeInvitees(deps, (await deps.registry.listCampaignYears())[0]!)).length;
    expect(count).toBeGreaterThan(3);
    expect(outbox.sent.filter(({ id }) => id.includes("-until-"))).toHaveLength(count);
  });
});

describe.each([
  ["season", openProvinceSeason, "lan"],
  ["pledge", launchCampaign, "admin"],
])("the %s's form", (_name, serve, who) => {
  const readForm = async (dailyLimit: number, visit = visitProvince) =>
    parsePage(await serve({ ...deps, ...createMailPorts(deps, dailyLimit) }, visit(who))).text;

  it("says how many days its list takes", async () => {
    expect(await readForm(10)).toContain("Gửi thư cho cả 7 cán bộ mất 3 ngày");
    expect(await readForm(1)).toContain("mất 7 ngày");
  });

  it("says nothing if one day is enough, without a limit, or where no officer is emailed", async () => {
    for (const text of [await readForm(24), await readForm(0), await readForm(10, visitNational)])
      expect(text).not.toContain("Gửi thư cho cả");
  });
});
