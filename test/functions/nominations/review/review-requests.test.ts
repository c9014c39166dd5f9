// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { listFilesIfAny } from "#functions/nominations/dossier/change-draft.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { createStallRecorder } from "#functions/work/stalls/scan-stalls.ts";
import type { EventKind } from "#schemas/nominations/event.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";

// Answers concurrent reads together, so that batching does not depend on the machine's timing.
const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof deskFixture>>;
let operations: string[] = [];

/**
 * Runs `action` as one request and returns its result with the database reads and writes that it
 * made.
 */
const countOperations = async <Result>(action: () => Promise<Result>) => {
  operations = [];
  let answer: Result | undefined;
  await meter.measure(async () => {
    answer = await withRequestCache(action);
  });
  const writes = operations.filter((operation) => !/Get|Query/.test(operation));
  return { answer: answer!, reads: operations.length - writes.length, writes };
};

beforeAll(async () => {
  deps = await deskFixture(undefined, (send) =>
    meter.through((operation, input) => {
      operations.push(operation);
      return send(operation, input);
    }),
  );
  await deps.nominate(1);
});
afterAll(() => deps.close());

describe("one review's table requests, in order", { shuffle: false }, () => {
  it("a review writes nothing when it is opened, and its answer in one transaction", async () => {
    await deps.nominate(2);
    const token = deps.tokens("lan").at(-1)!;
    const measureReview = (fields?: Parameters<typeof aReviewRequest>[1]) =>
      countOperations(() => reviewDossier(deps, aReviewRequest(token, fields)));
    const read = await measureReview();
    expect([read.answer.status, read.writes]).toEqual([200, []]);

    const answered = await measureReview({ answer: "approve" });
    expect(answered.writes).toEqual(["TransactWriteItems"]);
    expect(answered.answer.headers?.["location"]).toMatch(new RegExp(`/${anId("n", 2)}/.*left=1$`));
  });

  it("opening a stage is one transaction if the holder was already notified today", async () => {
    await deps.nominate(5);
    const measureOpenStage = (number: number) =>
      countOperations(() =>
        openStage(deps, {
          nominationId: anId("n", number),
          current: 1,
          visit: 2,
          taskToken: `second of ${number}`,
        }),
      );
    await measureOpenStage(1);
    const opened = await measureOpenStage(5);
    expect(opened.writes).toEqual(["TransactWriteItems"]);
  });

  it("closing a nomination writes it and its email in one transaction", async () => {
    const outcome = { outcome: "advanced" } as const;
    const ended = await countOperations(() => closeNomination(deps, { nominationId: anId("n", 5), outcome }));
    // The second is the mailer's claim, which fails unless the first queued the email.
    expect(ended.writes).toEqual(["TransactWriteItems", "TransactWriteItems"]);
    expect(deps.mails.filter(({ about }) => about.includes(anId("n", 5)))).toHaveLength(1);
  });

  it("a draft's files are read only once it has some", async () => {
    const at = deps.clock.now();
    const record = (kind: EventKind) => [{ kind, at, actor: { kind: "system" }, facts: {} } as const];
    const { nominations } = deps;
    const after = aDraft({ id: anId("n", 6), eventCount: 0 });
    const written = await nominations.save({
      after,
      events: [...record("drafted"), ...record("described")],
    });
    expect((await countOperations(() => listFilesIfAny(deps, written))).reads).toBe(0);

    const files = [anAcceptedFile(written.id, "submission-letter")];
    const events = record("file-accepted");
    const withFile = await nominations.save({ before: written, after: written, events, files });
    expect(await listFilesIfAny(deps, withFile)).toEqual(files);
  });

  it("the sweep reads no history that cannot show a stall, although its nomination has changed", async () => {
    const before = await deps.nominate(7);
    const after = { ...before, updatedAt: addSeconds(before.updatedAt, 1) };
    deps.setNow(after.updatedAt);
    const nomination = await deps.nominations.save({ before, after, events: [] });
    const listEvents = vi.fn(deps.nominations.listEvents);
    const nominations = { ...deps.nominations, listEvents };
    const recordStalls = await createStallRecorder({ ...deps, nominations }, []);
    await recordStalls([{ nomination, stage: await deps.stage(7), adrift: false }]);
    expect(listEvents).not.toHaveBeenCalled();
  });
});
