import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aDraft, requiredFlagSlots } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { officerFixture } from "#test/support/officer-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const id = anId("n", 1);
const seat = signedInAs("hoa").seats[0]!;

/** Creates a draft with its text filled in, and helpers to submit and withdraw it. */
const setUpDraft = async (overrides: Partial<Nomination> = {}) => {
  const officer = officerFixture();
  const after = aDraft({ achievements: "Tăng 20 %", ...overrides });
  await officer.nominations.save({ after, events: [] });
  const read = async () => (await officer.nominations.find(id))!;
  return {
    ...officer,
    read,
    submit: async (seenVersion?: number) =>
      submitDossier(officer, {
        nominationId: id,
        seat,
        seenVersion: seenVersion ?? (await read()).version,
      }),
    withdraw: () => withdrawDossier(officer, id, seat),
    kinds: async () => (await officer.nominations.listEvents(id)).map(({ kind }) => kind),
  };
};

/** Creates a dossier that the province has returned and that awaits revision. */
const setUpReturned = async () => {
  const fixture = await setUpDraft();
  await fixture.fill(id, ...requiredFlagSlots);
  await fixture.submit();
  const submitted = await fixture.read();
  const holder = { role: "officer", organisationId: "htx-po-ko" } as const;
  const since = "2022-10-05T02:00:00.000Z";
  await fixture.nominations.save({
    before: submitted,
    after: {
      ...submitted,
      state: "returned",
      visit: 2,
      since,
      holder,
      due: "2022-10-20T16:59:59.999Z",
      returnReasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }],
    },
    events: [],
    stage: {
      nominationId: id,
      visit: 2,
      kind: "revision",
      stage: "province-review",
      holder,
      openedAt: since,
      due: "2022-10-20T16:59:59.999Z",
      escalations: 0,
      taskToken: "token-2",
      version: 0,
    },
  });
  fixture.setNow("2022-10-06T02:00:00.000Z");
  return fixture;
};

describe("submitting a dossier", () => {
  it("hashes it, hands it to the first stage, starts the workflow and confirms by email", async () => {
    const { fill, submit, read, started, mails, kinds, nominations } = await setUpDraft();
    await fill(id, ...requiredFlagSlots);
    expect((await submit()).outcome).toBe("submitted");
    const after = await read();
    expect(after).toMatchObject({
      state: "in-stage",
      dossierVersion: 1,
      holder: { role: "reviewer", organisationId: "lm-kon-tum" },
      due: "2022-10-10T16:59:59.999Z",
    });
    expect([started.map(({ id: one }) => one), await kinds()]).toEqual([[id], ["submitted"]]);
    expect(mails).toMatchObject([{ kind: "submitted", to: { personId: "hoa" } }]);
    expect(mails[0]?.text).toContain("Liên minh HTX tỉnh Kon Tum");
    const version = (await nominations.findDossier(id, 1))!;
    expect(version.fileIds).toHaveLength(5);
    const files = (await nominations.listFiles(id)).filter(({ state }) => state === "accepted");
    expect(version.hash).toBe(hashDossier({ ...version, files: files as never }, sha256Hex));
    expect(version.hash).toBe(after.dossierHash);
  });

  it("creates one version and one email when repeated or concurrent, and reports the outcome", async () => {
    const { fill, submit, read, mails, kinds } = await setUpDraft();
    await fill(id, ...requiredFlagSlots);
    const { version } = await read();
    const outcomes = await Promise.all([submit(version), submit(version)]);
    expect(outcomes.map(({ outcome }) => outcome).sort()).toEqual(["already", "submitted"]);
    expect((await submit(version)).outcome).toBe("already");
    expect([(await read()).dossierVersion, mails.length, await kinds()]).toEqual([1, 1, ["submitted"]]);
  });

  it("is refused while the nominee has another certificate of merit under way", async () => {
    const { fill, submit, nominations } = await setUpDraft({ award: "MERIT_CHAIR" });
    await fill(id, "submission-letter", "achievement-report", "minutes");
    const other = aDraft({ id: anId("n", 2), award: "MERIT_BCH", state: "in-stage" });
    const before = await nominations.save({ after: other, events: [] });
    expect(await submit()).toMatchObject({
      outcome: "refused",
      gaps: [],
      obstacles: [{ kind: "merit-put-forward", award: "MERIT_BCH" }],
    });
    const after = { ...before, state: "closed", ending: "withdrawn" } as const;
    await nominations.save({ before, after, events: [] });
    expect((await submit()).outcome).toBe("submitted");
  });

  it("is refused with every gap and obstacle, and changes nothing", async () => {
    const { submit, setNow, kinds, started } = await setUpDraft({ achievements: "" });
    setNow("2022-12-20T02:00:00.000Z");
    const refused = await submit();
    expect(refused).toMatchObject({ outcome: "refused", obstacles: [{ kind: "season-closed" }] });
    expect(refused.outcome === "refused" && refused.gaps).toHaveLength(6);
    expect([await kinds(), started]).toEqual([[], []]);
  });

  it("is refused when the dossier has changed since the officer saw it", async () => {
    const { fill, submit, read } = await setUpDraft();
    const { version } = await read();
    await fill(id, ...requiredFlagSlots);
    expect((await submit(version)).outcome).toBe("changed-meanwhile");
    expect((await read()).state).toBe("draft");
  });

  it("succeeds although workflow and email fail, and resubmitting completes both", async () => {
    const fixture = await setUpDraft();
    const { fill, submit, started, mails, read } = fixture;
    await fill(id, ...requiredFlagSlots);
    const down = () => Promise.reject(new Error("down"));
    const failing = submitDossier.bind(undefined, {
      ...fixture,
      executions: { ...fixture.executions, startNomination: down },
      mailer: { ...fixture.mailer, sendQueued: down },
    });
    const { version } = await read();
    const done = await failing({
      nominationId: id,
      seat,
      seenVersion: version,
    });
    expect([done.outcome, started, mails.length]).toEqual(["submitted", [], 0]);
    expect((await submit()).outcome).toBe("already");
    expect([started.length, mails.length]).toEqual([1, 1]);
  });

  it("answers a return with a new version, voids the old links and resumes the workflow once", async () => {
    const { submit, read, resumed, voided, kinds, nominations } = await setUpReturned();
    const former = (await nominations.findDossier(id, 1))!.hash;
    expect((await submit()).outcome).toBe("submitted");
    expect((await submit()).outcome).toBe("already");
    expect(await read()).toMatchObject({ state: "in-stage", dossierVersion: 2, current: 0 });
    expect((await nominations.findDossier(id, 2))!.hash).not.toBe(former);
    expect(resumed).toEqual([{ token: "token-2", result: { outcome: "advanced" } }]);
    expect(voided).toContainEqual({ subject: id, reason: "new-version" });
    expect(await nominations.findStage(id, 2)).toMatchObject({ answer: { outcome: "advanced" } });
    expect(await kinds()).toEqual(["submitted", "resubmitted"]);
  });

  it("may answer a return after the season has closed", async () => {
    const { submit, setNow } = await setUpReturned();
    setNow("2022-12-20T02:00:00.000Z");
    expect((await submit()).outcome).toBe("submitted");
  });
});

describe("withdrawing a dossier", () => {
  it("closes a draft immediately without starting a workflow, and is idempotent", async () => {
    const { withdraw, read, started, kinds } = await setUpDraft();
    expect((await withdraw()).outcome).toBe("withdrawn");
    expect((await withdraw()).outcome).toBe("already");
    expect(await read()).toMatchObject({ state: "closed", ending: "withdrawn" });
    expect([started.map(({ id: one }) => one), await kinds()]).toEqual([[], ["withdrawn", "closed"]]);
  });

  it("answers the open stage, so that it can no longer be acted on", async () => {
    const { withdraw, read, resumed, voided, nominations } = await setUpReturned();
    expect((await withdraw()).outcome).toBe("withdrawn");
    const after = await read();
    expect([after.state, after.holder, after.due]).toEqual(["closed", undefined, undefined]);
    expect(resumed).toEqual([{ token: "token-2", result: { outcome: "withdrawn" } }]);
    expect(voided).toContainEqual({ subject: id, reason: "withdrawn" });
    expect((await nominations.findStage(id, 2))!.answer).toEqual({ outcome: "withdrawn" });
    expect((await withdraw()).outcome).toBe("already");
  });

  it("retries resuming the workflow when the first attempt failed", async () => {
    const fixture = await setUpReturned();
    const { withdraw, resumed } = fixture;
    const resume = () => Promise.reject(new Error("down"));
    const failing = { ...fixture, executions: { ...fixture.executions, resume } };
    expect((await withdrawDossier(failing, id, seat)).outcome).toBe("withdrawn");
    expect(resumed).toEqual([]);
    expect((await withdraw()).outcome).toBe("already");
    expect(resumed).toEqual([{ token: "token-2", result: { outcome: "withdrawn" } }]);
  });

  it("changes nothing while the dossier is between two stages, or has ended", async () => {
    const moving = await setUpDraft();
    await moving.fill(id, ...requiredFlagSlots);
    await moving.submit();
    expect((await moving.withdraw()).outcome).toBe("moving");
    const ended = await setUpDraft({ state: "closed", ending: "decided" });
    expect((await ended.withdraw()).outcome).toBe("closed");
    expect([await moving.kinds(), await ended.kinds()]).toEqual([["submitted"], []]);
  });

  it("lets exactly one of a concurrent submission and withdrawal succeed", async () => {
    const { submit, withdraw, read, nominations } = await setUpReturned();
    const [submissionResult, withdrawal] = await Promise.all([submit(), withdraw()]);
    const answer = (await nominations.findStage(id, 2))!.answer!.outcome;
    const state = (await read()).state;
    expect(answer === "advanced" ? ["submitted", "in-stage"] : ["withdrawn", "closed"]).toEqual([
      answer === "advanced" ? submissionResult.outcome : withdrawal.outcome,
      state,
    ]);
  });
});
