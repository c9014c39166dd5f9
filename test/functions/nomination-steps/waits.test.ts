// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { escalateStage } from "#functions/nomination-steps/escalate-stage.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import type { StageOutcome } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { anId } from "#test/support/a-session.ts";
import { answerStage } from "#test/support/answer-stage.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";

let fixture: Awaited<ReturnType<typeof deskFixture>>;
let lastNumber = 100;

beforeAll(async () => {
  fixture = await deskFixture();
});
afterAll(() => fixture.close());

const returned: StageOutcome = { outcome: "returned", reasons: [{ reason: "Thiếu chữ ký" }] };
const answer = (number: number, outcome: StageOutcome) => answerStage(fixture, anId("n", number), outcome);
const createNomination = async () => {
  lastNumber += 1;
  await fixture.nominate(lastNumber);
  return lastNumber;
};
const mailsAbout = (number: number, kind: string) =>
  fixture.mails.filter((mail) => mail.kind === kind && mail.about.includes(anId("n", number)));

describe("the waiting steps of a nomination's workflow", () => {
  it("opens a stage once, notifies once, and stores the newest task token when any single call fails", async () => {
    const faults = await withEveryFault(
      fixture,
      createNomination,
      (faulty, number) =>
        openStage(faulty, {
          nominationId: anId("n", number),
          current: 0,
          visit: 1,
          taskToken: `newer token of ${number}`,
        }),
      async (number) => {
        expect(await fixture.kinds(number)).toEqual(["stage-opened"]);
        expect((await fixture.stage(number)).taskToken).toBe(`newer token of ${number}`);
        expect(fixture.mails.filter(({ kind }) => kind === "daily")).toHaveLength(1);
      },
    );
    expect(faults).toBeGreaterThan(4);
  });

  it("resumes the workflow with the new task token when an answered stage is reopened", async () => {
    const number = await createNomination();
    fixture.engine.acceptsResume = false;
    await answer(number, { outcome: "advanced" });
    fixture.engine.acceptsResume = true;

    const again = { nominationId: anId("n", number), current: 0, visit: 1, taskToken: "later" };
    expect(await openStage(fixture, again)).toEqual({ parked: false });
    expect(fixture.resumed.filter(({ token }) => token === "later")).toEqual([
      { token: "later", result: { outcome: "advanced" } },
    ]);
  });

  it("returns a dossier once, voids its links and emails the reasons when any single call fails", async () => {
    const questions = new Map<number, string>();
    const faults = await withEveryFault(
      fixture,
      async () => {
        const number = await createNomination();
        await answer(number, returned);
        const officer = { role: "officer", organisationId: "htx-po-ko", personId: "hoa" } as const;
        const link = { subjectId: anId("n", number), occasion: 1, email: "hoa@poko.example" };
        const expires = "2023-01-01T00:00:00.000Z";
        questions.set(number, await fixture.tokenOf({ purpose: "question", ...officer, ...link, expires }));
        return number;
      },
      (faulty, number) =>
        awaitRevision(faulty, {
          nominationId: anId("n", number),
          current: 0,
          visit: 2,
          taskToken: `revision of ${number}`,
        }),
      async (number) => {
        const nomination = await fixture.nomination(number);
        expect(nomination).toMatchObject({ state: "returned", visit: 2 });
        expect(nomination.holder).toEqual({ role: "officer", organisationId: "htx-po-ko" });
        expect(mailsAbout(number, "returned")).toMatchObject([{ text: expect.stringContaining("Thiếu chữ ký") }]);
        expect((await fixture.links.find(questions.get(number) ?? ""))?.void).toBe("new-version");
      },
    );
    expect(faults).toBeGreaterThan(4);
  });

  it.each([
    { organisationId: "lm-gia-lai", then: "lm-gia-lai" },
    { organisationId: "lm-khong-ai", then: "lm-kon-tum" },
  ])(
    "sends a resubmitted dossier to $then when it was returned at $organisationId",
    async ({ organisationId, then }) => {
      const number = await createNomination();
      const before = await fixture.nomination(number);
      const reassigned = {
        ...(await fixture.stage(number)),
        holder: { role: "reviewer", organisationId },
      };
      await fixture.nominations.save({
        before,
        after: before,
        events: [],
        stage: reassigned as StageRecord,
      });
      await answer(number, returned);
      const nominationId = anId("n", number);
      await awaitRevision(fixture, { nominationId, current: 0, visit: 2, taskToken: "r" });
      await openStage(fixture, { nominationId, current: 0, visit: 3, taskToken: "again" });
      const { holder, visit } = await fixture.nomination(number);
      expect([visit, holder]).toEqual([3, { role: "reviewer", organisationId: then }]);
      expect((await fixture.stage(number, 3)).holder.organisationId).toBe(then);
    },
  );

  it("records a missed deadline without moving it, and uses an answer that arrived just before", async () => {
    const number = await createNomination();
    const { due } = await fixture.stage(number);
    const escalate = () => escalateStage(fixture, { nominationId: anId("n", number), visit: 1 });
    expect(await escalate()).toMatchObject({ outcome: "waiting" });
    expect((await fixture.stage(number)).escalations).toBe(0);

    const before = fixture.clock.now();
    fixture.setNow(new Date(Date.parse(due) + 1).toISOString());
    expect(await escalate()).toMatchObject({ outcome: "waiting" });
    expect(await escalate()).toMatchObject({ outcome: "waiting" });
    expect(await fixture.stage(number)).toMatchObject({ escalations: 1, due });

    await answer(number, { outcome: "advanced" });
    expect(await escalate()).toEqual({ outcome: "advanced" });
    fixture.setNow(before);
  });

  it("closes a nomination once and notifies its officers once when any single call fails", async () => {
    const outcome: StageOutcome = { outcome: "rejected", reason: "Không đúng đối tượng" };
    const faults = await withEveryFault(
      fixture,
      async () => {
        const number = await createNomination();
        await answer(number, outcome);
        return number;
      },
      (faulty, number) => closeNomination(faulty, { nominationId: anId("n", number), outcome }),
      async (number) => {
        const nomination = await fixture.nomination(number);
        expect(nomination).toMatchObject({
          state: "closed",
          ending: "rejected",
          endingReason: "Không đúng đối tượng",
        });
        expect(nomination.holder).toBeUndefined();
        expect((await fixture.kinds(number)).filter((kind) => kind === "closed")).toHaveLength(1);
        expect(mailsAbout(number, "rejected")).toHaveLength(1);
      },
    );
    expect(faults).toBeGreaterThan(4);
  });
});
