// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildMailItem } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import { extendForUnreachedVoters } from "#functions/votes/results/extend-for-unreached.ts";
import { remindVotersRoute } from "#functions/votes/session/manage/remind-voters.handler.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { startSessionWorkflow } from "../session-machine.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let run: Awaited<ReturnType<typeof startSessionWorkflow>>;
const closing = "2022-10-16T10:00:00.000Z";

beforeEach(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  run = await startSessionWorkflow(deps, 1);
});
afterEach(async () => {
  await run.close();
  await deps.close();
});

/** Bounces a member's latest invitation. */
const bounceInvitation = (personId: string) => {
  const invitations = deps.mails.filter(({ kind }) => /^ballot-(asked|extended)$/.test(kind));
  return deps.mailRecords.markBounced(invitations.findLast(({ to }) => to.personId === personId)!.id);
};
const requestAs = async (personId: string, fields?: Record<string, string>) => {
  const person = (await deps.registry.findPerson(personId))!;
  const viewer = { person, seats: await deps.registry.listSeatsByPerson(personId, "2022-10-10") };
  const path = `/sessions/${anId("s", 1)}`;
  return aSignedInRequest(viewer, {
    path,
    params: { id: anId("s", 1) },
    ...(fields && { method: "POST" as const, form: new URLSearchParams(fields) }),
  });
};
const pageFor = async (personId: string) => String((await showSession(deps, await requestAs(personId))).body);

describe("a session with a bounced invitation at closing time", () => {
  it("is extended automatically, at most twice, and its organiser is told why", async () => {
    await deps.cast("an-gia-lai", agreeTo(1));
    await bounceInvitation("an-kon-tum");
    expect(await pageFor("an-lam-dong")).toContain("Thư chưa tới: An kon-tum");
    await run.advanceTo(closing);
    const [first] = (await deps.loadSession(1)).extensions ?? [];
    expect(first).toMatchObject({ by: "system", from: closing, unreached: ["An kon-tum"] });
    expect((await deps.loadSession(1)).closesAt).toBe("2022-10-18T10:00:00.000Z");
    const notices = deps.mails.filter(({ kind }) => kind === "voters-unreached");
    expect(notices.map(({ to }) => to.personId)).toEqual(["desk"]);
    expect(notices[0]?.html).toContain("An kon-tum");

    await bounceInvitation("an-kon-tum");
    await run.advanceTo("2022-10-18T17:00:00.000Z");
    expect((await deps.loadSession(1)).extensions).toHaveLength(2);
    await bounceInvitation("an-kon-tum");
    await run.advanceTo("2022-10-21T17:00:00.000Z");
    expect(run.ending()?.status).toBe("SUCCEEDED");

    let minutes: MinutesDocument | undefined;
    const drawMinutes = (drawn: MinutesDocument) => {
      minutes = drawn;
      return Promise.resolve(new Uint8Array());
    };
    await printMinutes({ ...deps, drawMinutes }, await requestAs("desk"));
    expect(minutes?.opening.join(" ")).toContain("hệ thống tự gia hạn, vì đến giờ đóng thư mời");
  });

  it("is extended even if that member has voted, so that participation stays secret", async () => {
    await deps.cast("an-kon-tum", agreeTo(2));
    await bounceInvitation("an-kon-tum");
    await run.advanceTo(closing);
    expect((await deps.loadSession(1)).extensions).toHaveLength(1);
  });

  it("is extended although the index does not show the bounce yet", async () => {
    // The fixture's outbox has no index, so the invitations are copied to the real store.
    const table = dynamoWorkTable(localConfig.tables.work);
    const mailRecords = dynamoMailRecords(table);
    const sent = await deps.mailRecords.listBySubject(anId("s", 1));
    await table.write(sent.map((record) => ({ put: buildMailItem(record) })));
    await deps.holdIndexes();
    await mailRecords.markBounced(sent.find(({ personId }) => personId === "an-kon-tum")!.id);
    const clock = { now: () => closing };
    await extendForUnreachedVoters({ ...deps, clock, mailRecords }, await deps.loadSession(1));
    expect((await deps.loadSession(1)).extensions).toMatchObject([{ unreached: ["An kon-tum"] }]);
  });

  it("closes on time once the invitation is resent, including to members who have voted", async () => {
    await deps.cast("an-kon-tum", agreeTo(2));
    for (const id of ["an-kon-tum", "an-gia-lai"]) await bounceInvitation(id);
    await remindVotersRoute(deps, await requestAs("desk", { number: "1" }));
    const resent = deps.mails.filter(({ id }) => id.startsWith("ballot-again"));
    expect(resent.map(({ to }) => to.personId).sort()).toEqual(["an-gia-lai", "an-kon-tum"]);
    expect(await pageFor("desk")).not.toContain("Thư chưa tới");
    await run.advanceTo(closing);
    expect((await deps.loadSession(1)).state).toBe("announced");
  });
});
