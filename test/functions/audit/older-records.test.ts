import { describe, expect, it } from "vitest";
import { digest } from "../../../functions/adapters/dynamodb/keys.ts";
import { checkLeft } from "../../../functions/audit/check-left.rules.ts";
import { verifyCheckpoints } from "../../../functions/audit/verify-checkpoints.ts";
import { chainStart, linked } from "../../../schemas/values/audit-chain.ts";
import { leftBehind } from "../../../schemas/rules/left-behind.rules.ts";
import { olderOpeningDigest } from "../../../functions/votes/count/check-ballots.rules.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Session } from "../../../schemas/session.ts";
import { aDraft } from "../../support/a-nomination.ts";
import { anId, aSession } from "../../support/a-session.ts";
import { aWorld } from "../../support/a-fixture.ts";

const at = "2022-10-01T01:00:00.000Z";
const ended = aDraft({ id: anId("n", 1), state: "closed", ending: "decided" });
const others = { stages: [], files: [], dossiers: [] };
const leftBy = (nomination: Nomination) => leftBehind({ nomination, ...others }, digest);

describe("a nomination that has ended", () => {
  const check = (nomination: Nomination, left: readonly ReturnType<typeof leftBy>[]) => {
    const event = { kind: "closed", at, actor: { kind: "system" }, facts: {} } as const;
    const told = left.length === 0 ? [event] : left.map((one) => ({ ...event, left: one }));
    const chain = { id: nomination.id, eventCount: 0, chainHead: chainStart };
    const events = linked(chain, told, digest);
    return checkLeft([{ nomination, events, ...others }], digest);
  };

  it("is said to be older, and not wrong, where its events do not say what they left", () => {
    const { checked, differences } = check(ended, []);
    expect(differences).toEqual([]);
    expect(checked).toContain("; 1 are older than that");
  });

  it("is not made right by a later event that says what it says now", () => {
    const forged = { ...ended, achievements: "Khác" };
    expect(check(ended, [leftBy(ended), leftBy(ended)]).differences).toEqual([]);
    expect(check(forged, [leftBy(ended), leftBy(forged)]).differences).toHaveLength(1);
  });
});

describe("a session of which only the lists were sealed when it was opened", () => {
  const opened = aSession();
  const differences = async (session: Session) => {
    const head = olderOpeningDigest(opened, digest);
    const heads = [{ kind: "list", id: opened.id, count: 1, head } as const];
    const checkpoint = { number: 1, at, previous: chainStart, heads };
    const world = aWorld({
      checkpoints: { all: () => Promise.resolve([{ number: 1, checkpoint }]) },
      digester: digest,
      seatChanges: { log: () => Promise.resolve([]) },
    });
    const checks = await verifyCheckpoints(world)({ sessions: [session] });
    return checks.flatMap((check) => check.differences);
  };

  it("still fits, and is still seen with another list", async () => {
    await expect(differences(opened)).resolves.toEqual([]);
    await expect(differences({ ...opened, flagPlaces: 5 })).resolves.toHaveLength(1);
  });
});
