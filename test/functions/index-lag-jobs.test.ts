// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { writeAuditCheckpoint } from "#functions/platform/audit-checkpoint.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import type { Checkpoint } from "#schemas/audit/checkpoint.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

async function setUp() {
  const deps = await deskFixture();
  onTestFinished(deps.close);
  const written: Checkpoint[] = [];
  const checkpoints = {
    findLatest: () => Promise.resolve(written.at(-1)),
    add: (checkpoint: Checkpoint) => Promise.resolve(written.push(checkpoint) > 0),
    listAll: () => Promise.resolve([]),
  };
  return {
    deps,
    /** Opens a review in a step of its own. */
    nominate: (number: number) =>
      withRequestCache(() =>
        deps.nominate(number, {
          nominee: { kind: "collective", name: `HTX Số ${number}`, organisationId: "htx-po-ko" },
        }),
      ),
    digests: () =>
      deps.mails.filter(({ to }) => to.personId === "lan").map(({ text }) => text.replaceAll(/\s+/gu, " ")),
    checkpoint: async () => {
      const before = written.length;
      await writeAuditCheckpoint({ ...deps, checkpoints });
      return written.slice(before).flatMap(({ heads }) => heads.filter(({ kind }) => kind === "nomination"));
    },
  };
}

describe("a digest, while the indexes lag", () => {
  it("names the dossier whose arrival it announces", async () => {
    const { deps, nominate, digests } = await setUp();
    await deps.holdIndexes();
    await nominate(1);
    expect(digests()).toEqual([expect.stringContaining("HTX Số 1")]);
  });

  it("is followed the next day by one with the dossier that it missed, once", async () => {
    const { deps, nominate, digests } = await setUp();
    await deps.holdIndexes();
    // The step of the first dossier is overtaken by that of the second.
    deps.sentBefore.add("daily-lan-20221010");
    await nominate(1);
    deps.sentBefore.clear();
    deps.setNow("2022-10-10T03:00:00.200Z");
    await nominate(2);
    expect(digests()).toEqual([expect.not.stringContaining("HTX Số 1")]);

    await deps.releaseIndexes();
    for (const day of ["2022-10-11", "2022-10-12"]) {
      deps.setNow(`${day}T01:00:00.000Z`);
      await sweepDeadlines(deps);
    }
    expect(digests().slice(1)).toEqual([expect.stringContaining("HTX Số 1 Mới")]);
    expect(digests()[1]).not.toContain("HTX Số 2,");
  });
});

describe("a checkpoint, while the indexes lag", () => {
  it("includes what its own step has just written", async () => {
    const { deps, checkpoint } = await setUp();
    await deps.holdIndexes();
    await withRequestCache(async () => {
      const { chainHead } = await deps.nominate(1);
      expect(await checkpoint()).toMatchObject([{ head: chainHead }]);
    });
  });

  it("records no outdated head, and leaves what it missed to the next", async () => {
    const { deps, nominate, checkpoint } = await setUp();
    const before = await nominate(1);
    await deps.holdIndexes();
    const at = deps.clock.now();
    const events = [{ kind: "described", at, actor: { kind: "system" }, facts: {} } as const];
    const advanced = await deps.nominations.save({ before, after: before, events });
    const missed = await nominate(2);
    expect(await checkpoint()).toMatchObject([{ head: advanced.chainHead }]);
    await deps.releaseIndexes();
    expect(await checkpoint()).toMatchObject([{ head: missed.chainHead }]);
  });
});
