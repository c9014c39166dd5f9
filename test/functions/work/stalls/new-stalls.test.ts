// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sendReminders } from "#functions/desk/actions/remind.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { escalateStage } from "#functions/nomination-steps/escalate-stage.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { endSeat } from "#functions/registry/seats/end-role/end-seat.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1); // Opened on Monday 10/10/2022, due on Monday 17/10.
});
afterEach(() => deps.close());

const desk = signedInAs("desk");
const stageInput = { nominationId: anId("n", 1), current: 0, visit: 1, taskToken: "again" };

/** Returns the desk's rows, each as its kind and its number of dossiers. */
const readHome = async () => (await loadTasks(deps, desk)).rows.map(({ kind, tasks }) => [kind, tasks.length]);
const readRecorded = async () => (await deps.stalls.listAll()).map(({ kind }) => kind);

const endReviewerSeats = async (until: string) => {
  const seat = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
  for (const holding of await deps.registry.listSeatHolders(seat, "2022-10-10"))
    await endSeat(deps, { holding, until, reason: "Nghỉ hưu.", actor: { kind: "system" } });
};

describe("without a sweep, the desk's home page lists", () => {
  it("a missed deadline", async () => {
    expect(await readHome()).toEqual([]);
    deps.setNow("2022-10-17T17:00:01.000Z");
    await escalateStage(deps, stageInput);
    await openStage(deps, stageInput);
    expect([await readHome(), await readRecorded()]).toEqual([[["overdue", 1]], []]);
  });

  it("a returned dossier that is late", async () => {
    const input = { ...stageInput, visit: 2 };
    await awaitRevision(deps, input);
    expect(await readHome()).toEqual([]);
    deps.setNow("2022-12-01T03:00:00.000Z");
    await awaitRevision(deps, input);
    expect(await readHome()).toEqual([["overdue", 1]]);
  });

  it("a seat that is vacated, and a dossier that arrives there", async () => {
    await endReviewerSeats("2022-10-09");
    expect([await readHome(), await readRecorded()]).toEqual([[["stalled", 1]], ["vacant"]]);
    await deps.nominate(2);
    expect(await readHome()).toEqual([["stalled", 2]]);
  });

  it("no seat whose holder has days left", async () => {
    await endReviewerSeats("2022-10-10");
    expect(await readHome()).toEqual([]);
  });

  it("every dossier of a holder whose digest bounced", async () => {
    await deps.nominate(2);
    deps.setNow("2022-10-11T03:00:00.000Z");
    await sendReminders(deps, [await deps.nomination(1), await deps.nomination(2)], desk.seats[0]!);
    await recordBounce(deps, {
      mailId: deps.mails.findLast(({ to }) => to.personId === "lan")!.id,
    });
    expect(await readHome()).toEqual([["stalled", 2]]);
    expect(await readRecorded()).toEqual(["unreached", "unreached"]);
  });
});

it("an opened row calls a dossier unfinished as soon as its grace period ends", async () => {
  await awaitRevision(deps, { ...stageInput, visit: 2 });
  const [before, at] = [await deps.nomination(1), "2022-10-10T08:00:00.000Z"];
  await deps.nominations.save({
    before,
    after: { ...before, updatedAt: at },
    events: [{ kind: "described", at, actor: { kind: "system" }, facts: {} }],
  });
  const readBoardAt = async (now: string) => {
    deps.setNow(now);
    return String(
      (await showDesk(deps, aSignedInRequest(desk, { query: new URLSearchParams("holder=returned") }))).body,
    );
  };
  expect(await readBoardAt("2022-10-11T16:59:00.000Z")).not.toContain("Đang làm dở");
  expect(await readBoardAt("2022-10-11T17:01:00.000Z")).toContain("Đang làm dở");
});
