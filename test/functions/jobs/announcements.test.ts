// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { getWriteKey, type TableWrite } from "#functions/adapters/dynamodb/table-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { listPledgeInvitees } from "#functions/campaigns/pledge-invitations.ts";
import { registerUnit } from "#functions/campaigns/register/register-unit.handler.ts";
import { refreshQueuedMail } from "#functions/jobs/email/refresh-queued-mail.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { Unavailable } from "#functions/platform/pure/errors.ts";
import { announceLastDay } from "#functions/seasons/edit/season-drafts.ts";
import { openProvinceSeason } from "#functions/seasons/open-province-season.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { registrationForm } from "#test/functions/campaigns/campaign-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { postPledge, postSeason, serveKonTum } from "#test/support/announcements.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { sweepLater } from "#test/support/cut-off.ts";
import { registryWithoutClusters, visitNational, visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { createMailPorts, type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
let outbox: RealOutbox;

// Twelve officers, of whom five a day are emailed, from 10 October. Five is also the batch that leaves together.
beforeEach(async () => {
  deps = await storedFixture(registryWithoutClusters);
  await serveKonTum(deps, 12);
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

const aMail = (kind: Mail["kind"], number: number, fields: Partial<Mail> = {}): Mail => ({
  id: `${kind}-mail-${number}`,
  kind,
  to: { personId: "lan", name: "Y Lan", email: "lan@kontum.example" },
  subject: "Thư",
  text: "Thư",
  html: "<p>Thư</p>",
  about: [],
  ...fields,
});

const loadSeason = async () => (await deps.registry.findSeason("lm-kon-tum-nam-2022"))!;

async function changeSeason(change: Partial<Season>): Promise<void> {
  const season = { ...(await loadSeason()), ...change };
  const facts = { name: season.name, season: season.id };
  await deps.registry.saveEdit({ seasons: [season] }, { kind: "corrected", actor: { kind: "system" }, facts });
}

describe("a season's announcement", () => {
  it("takes half of the limit a day, also if the form and the sweep repeat it", async () => {
    await postSeason(deps, "2022-12-15");
    await postSeason(deps, "2022-12-15");
    await sweepLater(deps);
    expect(listSent("season-opened")).toHaveLength(5);
    expect(await passDays(3, "season-opened")).toEqual([10, 12, 12]);
  });

  it("is not late while it is postponed, but is an hour after that", async () => {
    await postSeason(deps, "2022-12-15");
    deps.setNow(addSeconds(deps.clock.now(), 20 * 3_600));
    await sendMail(deps);

    const due = addSeconds(deps.clock.now(), 3_660);
    expect(await deps.mailRecords.findOldestUnsentTime()).toBe(due);
    expect((await deps.mailRecords.listUndelivered(addSeconds(due, 3_599))).size).toBe(0);
    expect((await deps.mailRecords.listDelayed(addSeconds(due, 3_600))).items).toHaveLength(7);
  });

  it("still leaves on the season's last day, and not after it", async () => {
    await postSeason(deps, "2022-10-11");
    expect(await passDays(2)).toEqual([10, 10]);
    expect(await deps.mailRecords.findOldestUnsentTime()).toBeUndefined();
  });

  it("stops when the season is removed", async () => {
    await postSeason(deps, "2022-12-15");
    await changeSeason({ removed: true });
    expect(await passDays(2)).toEqual([5, 5]);
  });

  it("has the season's name of the day on which it leaves", async () => {
    await postSeason(deps, "2022-12-15");
    await changeSeason({ name: "Renamed" });
    await passDays(1);
    const hasNewName = outbox.sent.map(({ body }) => body.includes("Renamed"));
    expect([hasNewName.indexOf(true), hasNewName.lastIndexOf(false), hasNewName.length]).toEqual([5, 4, 10]);
  });
});

describe("the news of a changed last day", () => {
  async function announceChange(closes: string): Promise<void> {
    await postSeason(deps, closes);
    const season = await loadSeason();
    const draft = { seasonId: season.id, award: "COMMENDATION", ownerId: "htx-kon-tum", createdAt: deps.clock.now() };
    await deps.nominations.save({ after: aDraft(draft), events: [] });
    await announceLastDay(deps, season, "admin");
  }

  it("passes a waiting announcement, tells the reviewer first, and then waits too", async () => {
    await announceChange("2022-12-15");
    expect(listSent("last-day").map(({ to }) => to)).toContain("lan@kontum.example");
    expect([listSent("last-day").length, ...(await passDays(1, "last-day"))]).toEqual([5, 11]);
  });

  it.each([
    ["2022-10-11", true],
    ["2022-10-10", false],
  ])("for %s leaves on 11 October: %s", async (closes, leaves) => {
    await announceChange(closes);
    const [sent = 0] = await passDays(1, "last-day");
    expect(sent > 5).toBe(leaves);
  });

  it("is not confused with the notice of a missed deadline, which leaves after that day", async () => {
    await postSeason(deps, "2022-10-10");
    const missed = aMail("escalated", 1, { lastDay: { seasonId: (await loadSeason()).id, closes: "2022-10-10" } });
    deps.setNow("2022-10-12T03:00:00.000Z");
    expect(await refreshQueuedMail(deps, missed)).toEqual(missed);
  });
});

describe("a digest", () => {
  const digest = aMail("daily", 1);
  const spendReserve = (day: number) =>
    deps.mailer.send(...Array.from({ length: 8 }, (_, index) => aMail("returned", day * 10 + index)));

  it("waits without an attempt while other email takes the limit, keeps its own time, and does not expire", async () => {
    const at = deps.clock.now();
    await spendReserve(0);
    await deps.mailer.send(digest);
    deps.setNow(addSeconds(at, 15 * 86_400));
    await spendReserve(1);
    await sendMail(deps);
    const [waiting] = await deps.mailRecords.findMany([digest.id]);
    expect([waiting?.state, waiting?.triedAt]).toEqual(["pending", undefined]);

    expect(await passDays(1, "daily")).toEqual([1]);
    expect(await deps.mailRecords.findMany([digest.id])).toMatchObject([{ state: "sent", at }]);
  });

  it("waits for codes, which are counted too", async () => {
    for (let number = 0; number < 8; number += 1) await deps.mailer.sendSecret(aMail("sign-in-code", number), "1234");
    await deps.mailer.send(digest);
    expect([outbox.sent.length, listSent("daily").length]).toEqual([8, 0]);
  });

  it("leaves once although its count fails", async () => {
    const log = captureLog();
    const table = dynamoWorkTable(localConfig.tables.work);
    const write = (writes: readonly TableWrite[]) =>
      writes.some((one) => getWriteKey(one).PK === "SENT-MAILS")
        ? Promise.reject(new Unavailable("table"))
        : table.write(writes);
    const { mailer } = createMailPorts(deps, 10, { ...table, write });

    await mailer.send(digest);
    expect(await passDays(1)).toEqual([1]);
    expect(log).toContainEqual(expect.objectContaining({ message: "Count sent email failed" }));
  });
});

it("keeps the day that an earlier release gave an email, and then leaves only within the limit", async () => {
  const notBefore = addSeconds(deps.clock.now(), 2 * 86_400);
  await deps.mailer.send(...Array.from({ length: 7 }, (_, number) => aMail("pledge-asked", number, { notBefore })));
  expect(await passDays(3)).toEqual([0, 5, 7]);
});

it("counts and postpones nothing without a limit", async () => {
  await postSeason({ ...deps, ...createMailPorts(deps, 0) }, "2022-12-15");
  expect(outbox.sent).toHaveLength(12);
  await deps.mailer.send(aMail("daily", 1));
  expect(listSent("daily")).toHaveLength(1);
});

describe("a pledge's invitation", () => {
  it("names a deadline that was extended while it waited", async () => {
    await postPledge(deps, "2022-10-10");
    await postPledge(deps, "2022-11-30");
    expect([outbox.sent.length, ...(await passDays(2))]).toEqual([5, 10, 12]);
    expect(outbox.sent.filter(({ body }) => body.includes("30/11/2022"))).toHaveLength(7);
  });

  it("is dropped after the last day, and an extension invites exactly those who had none", async () => {
    await postPledge(deps, "2022-10-10");
    expect(await passDays(2)).toEqual([5, 5]);

    expect((await postPledge(deps, "2022-11-30")).headers?.["location"]).toContain("asked=7");
    expect([outbox.sent.length, ...(await passDays(2))]).toEqual([10, 12, 12]);
    expect(new Set(outbox.sent.map(({ to }) => to)).size).toBe(12);
  });

  it("is sent by an extension if it expired in an outage", async () => {
    outbox.service.isDown = true;
    await postPledge(deps, "2022-11-30");
    deps.setNow("2022-11-01T03:00:00.000Z");
    await sendMail(deps);
    outbox.service.isDown = false;
    expect(await passDays(1)).toEqual([0]);

    await postPledge(deps, "2022-12-15");
    expect([outbox.sent.length, ...(await passDays(2))]).toEqual([5, 10, 12]);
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
    await postSeason(deps, "2022-12-15");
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
    expect(await readForm(10)).toContain("Gửi thư cho cả 12 cán bộ mất ít nhất 3 ngày");
    expect(await readForm(1)).toContain("mất ít nhất 12 ngày");
  });

  it("says nothing if one day is enough, without a limit, or where no officer is emailed", async () => {
    for (const text of [await readForm(24), await readForm(0), await readForm(10, visitNational)])
      expect(text).not.toContain("Gửi thư cho cả");
  });
});
