// @module-tag premerge

import { describe, expect, it } from "vitest";
import { submitWaiting } from "#functions/jobs/submit-waiting.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { cancelSubmitAttempt } from "#functions/nominations/submit/waiting-attempt.ts";
import { individualSlots } from "#schemas/catalogue/awards/define-award.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import { buildUploadKey } from "#schemas/files/upload-key.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import {
  complete,
  correctOnPage,
  draftFixture,
  type Fixture,
  newDraft,
  refuseEvidence,
  sendAndReturn,
} from "./draft-fixture.ts";

/** 23:58 in Vietnam on the season's last day. */
const lastMinutes = "2022-12-31T16:58:00.000Z";
const afterMidnight = "2022-12-31T17:03:00.000Z";

const noted = { status: 409, detail: expect.stringContaining("is noted") };
const notNoted = { status: 409, detail: expect.not.stringContaining("noted") };

/** Returns the file that a passed check would record. */
async function upload(deps: Fixture, slot: Slot = "evidence") {
  const formId = anId("f", (await deps.uploadInbox.list(deps.id)).length + 1);
  const key = buildUploadKey({ nominationId: deps.id, slot, formId });
  deps.uploadInbox.add(key, `${slot}.pdf`);
  const { id } = (await deps.uploadInbox.list(deps.id)).find((listed) => listed.key === key)!;
  return { ...anAcceptedFile(deps.id, slot), id, receivedAt: afterMidnight };
}

/** A complete draft with one upload that is being checked. */
async function scanFixture(now = lastMinutes) {
  const deps = await draftFixture();
  await complete(deps);
  deps.setNow(now);
  return Object.assign(deps, { scanned: await upload(deps) });
}

async function countAttempts({ nominations, id }: Fixture): Promise<number> {
  return (await nominations.listEvents(id)).filter(({ kind }) => kind === "submit-pressed").length;
}

async function sweepAttempts(deps: Fixture) {
  await submitWaiting(deps, createSweepSteps());
  return deps.read();
}

it("carries a program across a correction on the page, its key's expiry and the season's last minute", async () => {
  const deps = await draftFixture({ days: "30" });
  const findDossier = async (key: string) => (await deps.call(key, "/drafts", newDraft)).json;
  await correctOnPage(deps, { position: "Kế toán" });
  expect(await findDossier(deps.key)).toMatchObject({ id: deps.id });

  deps.setNow("2022-11-03T03:00:00.000Z");
  await sweepDeadlines(deps);
  expect(deps.mails.filter(({ kind }) => kind === "api-key-expiring")).toHaveLength(1);
  const key = await deps.makeKey("hoa", { days: "90" });

  deps.setNow(lastMinutes);
  expect(await findDossier(deps.key)).toMatchObject({ status: 401 });
  const { version } = await findDossier(key);
  const papers = [];
  for (const slot of individualSlots) papers.push(await upload(deps, slot));
  expect((await deps.call(key, `${deps.path}/submit`, { version })).json).toMatchObject(noted);

  deps.setNow(afterMidnight);
  await deps.addFiles(...papers);
  const polled = (await deps.call(key, deps.path)).json;
  expect(polled).toMatchObject({ checking: [], obstacles: [] });
  expect((await deps.call(key, `${deps.path}/submit`, { version: polled["version"] })).status).toBe(200);
  expect(await deps.read()).toMatchObject({ state: "in-stage", dossierVersion: 1, nominee: { position: "Kế toán" } });
});

describe("a program's request during a scan", () => {
  it("is noted once on the last day, however it is repeated, and the sweep carries it out", async () => {
    const deps = await scanFixture("2022-12-30T17:00:00.000Z");
    const second = await upload(deps);
    const { version } = await deps.read();
    const repeat = async (body = {}) => (await withoutWrites(deps, () => deps.submit(body))).json;

    expect(await Promise.all([deps.submit(), deps.submit()])).toMatchObject([{ json: noted }, { json: noted }]);
    expect(await repeat({ version })).toMatchObject(noted);
    await deps.addFiles(deps.scanned);
    expect(await repeat()).toMatchObject(noted);
    deps.setNow(afterMidnight);
    expect(await repeat()).toMatchObject(noted);
    expect(await countAttempts(deps)).toBe(1);

    await deps.addFiles(second);
    expect(await sweepAttempts(deps)).toMatchObject({ state: "in-stage" });
  });

  it.each(["2022-12-30T16:59:59.000Z", "2022-12-31T17:00:00.000Z"])("changes nothing at %s", async (now) => {
    const deps = await scanFixture(now);
    expect((await withoutWrites(deps, deps.submit)).json).toMatchObject(notNoted);
  });

  it("changes nothing with an old version, a missing paper or a refused file", async () => {
    const deps = await draftFixture();
    deps.setNow(lastMinutes);
    await upload(deps);
    expect((await withoutWrites(deps, deps.submit)).json).toMatchObject(notNoted);

    await complete(deps);
    expect((await withoutWrites(deps, () => deps.submit({ version: 1 }))).json).toMatchObject(notNoted);

    await refuseEvidence(deps);
    expect((await withoutWrites(deps, deps.submit)).json).toMatchObject(notNoted);
  });

  it("is noted again after a new file, a new merit line and a dismissed file", async () => {
    const deps = await scanFixture();
    await deps.submit();
    const second = await upload(deps);
    await deps.submit();
    await deps.call(deps.key, deps.path, { merit: "Giữ kho 21 năm" });
    await deps.submit();
    await deps.addFiles({ ...second, state: "refused", reason: "damaged", details: [] });
    await sweepAttempts(deps);
    await deps.call(deps.key, deps.path, { dismiss: second.id });
    await deps.submit();
    expect(await countAttempts(deps)).toBe(4);

    deps.setNow(afterMidnight);
    await deps.addFiles(deps.scanned);
    expect(await sweepAttempts(deps)).toMatchObject({ state: "in-stage" });
  });

  it("does not cover a file that was sent after midnight", async () => {
    const deps = await scanFixture();
    await deps.submit();
    deps.setNow(afterMidnight);
    const late = await upload(deps);
    expect((await withoutWrites(deps, deps.submit)).json).toMatchObject(notNoted);

    await deps.addFiles(deps.scanned, late);
    expect((await deps.submit()).status).toBe(422);
  });

  it("does not undo the officer's cancellation", async () => {
    const deps = await scanFixture();
    await deps.submit();
    await cancelSubmitAttempt(deps, deps.id, signedInAs("hoa").seats[0]!);
    expect((await withoutWrites(deps, deps.submit)).json).toMatchObject(notNoted);
  });

  it.each(["due", "lapsesAt"] as const)("is noted with its reply on a returned dossier's day %s", async (end) => {
    const deps = await draftFixture();
    await sendAndReturn(deps);
    await upload(deps);
    const lastMinute = addSeconds(nominationDeadline(await deps.read(), deps.clock.now())![end]!, -60);
    const resubmit = async () => (await deps.submit({ reply: "Đã ký." })).json;

    deps.setNow(addSeconds(lastMinute, -86_400));
    expect(await withoutWrites(deps, resubmit)).toMatchObject(notNoted);
    deps.setNow(lastMinute);
    expect(await resubmit()).toMatchObject(noted);
    expect(await withoutWrites(deps, resubmit)).toMatchObject(noted);
    expect((await deps.read()).press).toMatchObject({ at: lastMinute, reply: "Đã ký." });
  });
});
