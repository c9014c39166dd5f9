// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { refreshQueuedMail } from "#functions/jobs/email/refresh-queued-mail.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { addSeconds, dayBefore } from "#schemas/values/dates.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let queuedMail: Mail;

beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
  queuedMail = deps.mails.find(({ kind }) => kind === "daily")!;
});
afterEach(() => deps.close());

describe("a delayed email", () => {
  it("is sent unchanged while the recipient's action is still pending", async () => {
    expect(await refreshQueuedMail(deps, queuedMail)).toEqual(queuedMail);
  });

  it("is dropped once the stage has been answered", async () => {
    await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0]!, { answer: "approve" }));
    expect(await refreshQueuedMail(deps, queuedMail)).toBeUndefined();
  });

  it("is dropped once the nomination has another holder or is closed", async () => {
    const before = await deps.nomination(1);
    const holder = { role: "desk", organisationId: "vca" } as const;
    const passed = await deps.nominations.save({
      before,
      after: { ...before, holder },
      events: [],
    });
    expect(await refreshQueuedMail(deps, queuedMail)).toBeUndefined();
    const after = { ...before, state: "closed" as const, version: passed.version };
    await deps.nominations.save({ before: passed, after, events: [] });
    expect(await refreshQueuedMail(deps, queuedMail)).toBeUndefined();
  });

  const aNotice = (kind: Mail["kind"], about: string): Mail => {
    const { link: _link, ...notice } = queuedMail;
    return { ...notice, kind, about: [about] };
  };

  it.each([
    ["frozen", true, true],
    ["frozen", false, false],
    ["unfrozen", true, false],
    ["unfrozen", false, true],
  ] as const)("of kind %s, with a hold in force (%s), is sent: %s", async (kind, isHeld, isSent) => {
    const before = await deps.nomination(1);
    const frozen = {
      kind: "complaint",
      at: deps.clock.now(),
      by: "desk",
      paper: "Đơn số 1",
      note: "Xác minh",
    } as const;
    if (isHeld) await deps.nominations.save({ before, after: { ...before, frozen }, events: [] });
    expect((await refreshQueuedMail(deps, aNotice(kind, before.id))) !== undefined).toBe(isSent);
  });

  it("is dropped if it is a reminder about a dossier that has moved on since", async () => {
    const { id, since } = await deps.nomination(1);
    const reminder = aNotice("reminder", id);
    expect(await refreshQueuedMail(deps, reminder, since)).toEqual(reminder);
    expect(await refreshQueuedMail(deps, reminder, addSeconds(since, -1))).toBeUndefined();
  });

  it("is dropped if it returns a dossier that is back in review", async () => {
    expect(await refreshQueuedMail(deps, aNotice("returned", (await deps.nomination(1)).id))).toBeUndefined();
  });

  it.each([
    ["a reminder of several dossiers", "reminder", "lan"],
    ["a returned meeting", "returned", anId("m", 1)],
    ["a decision that was sent back", "returned", anId("d", 1)],
  ] as const)("is sent if it tells of %s", async (_what, kind, about) => {
    expect(await refreshQueuedMail(deps, aNotice(kind, about))).toEqual(aNotice(kind, about));
  });

  it("is dropped if it names a season's last day that has moved again", async () => {
    const { id: seasonId, closes } = (await deps.registry.findSeason((await deps.nomination(1)).seasonId))!;
    const announcing = (day: string) => ({ ...aNotice("season-changed", "lan"), lastDay: { seasonId, closes: day } });
    expect(await refreshQueuedMail(deps, announcing(closes))).toBeDefined();
    expect(await refreshQueuedMail(deps, announcing(dayBefore(closes)))).toBeUndefined();
  });

  it("announces a season with its new last day, if that has moved meanwhile", async () => {
    const season = { ...(await deps.registry.findSeason("dot-xuat"))!, allianceId: "lm-kon-tum", closes: "2031-05-19" };
    const registry = { ...deps.registry, findSeason: () => Promise.resolve(season) };
    const queued = { ...aNotice("season-opened", "lan"), lastDay: { seasonId: season.id, closes: "2031-05-09" } };
    const sent = await refreshQueuedMail({ ...deps, registry }, queued);
    expect(sent).toMatchObject({ id: queued.id, to: queued.to, subject: expect.stringContaining("19/05/2031") });
  });
});
