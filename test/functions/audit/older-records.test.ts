import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { checkRecordDigests } from "#functions/audit/checks/check-record-digests.rules.ts";
import { verifyCheckpoints } from "#functions/audit/verify/verify-checkpoints.ts";
import { legacyOpeningDigest } from "#functions/votes/results/check-ballots.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { genesisHash, chainEvents } from "#schemas/values/audit-chain.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

const at = "2022-10-01T01:00:00.000Z";
const ended = aDraft({ id: anId("n", 1), state: "closed", ending: "decided" });
const others = { stages: [], files: [], dossiers: [] };
const recordDigests = (nomination: Nomination) => hashNominationRecords({ nomination, ...others }, sha256Hex);

describe("a closed nomination", () => {
  const check = (nomination: Nomination, left: readonly ReturnType<typeof recordDigests>[]) => {
    const event = { kind: "closed", at, actor: { kind: "system" }, facts: {} } as const;
    const newEvents = left.length === 0 ? [event] : left.map((digests) => ({ ...event, left: digests }));
    const chain = { id: nomination.id, eventCount: 0, chainHead: genesisHash };
    const events = chainEvents(chain, newEvents, sha256Hex);
    return checkRecordDigests([{ nomination, events, ...others }], [], sha256Hex);
  };

  it("is reported as older, not as tampered, when its events lack record digests", () => {
    const { checked, differences } = check(ended, []);
    expect(differences).toEqual([]);
    expect(checked).toContain("; 1 older record has no such digest");
  });

  it("still fails when a later event carries the digest of the forged record", () => {
    const forged = { ...ended, achievements: "Khác" };
    expect(check(ended, [recordDigests(ended), recordDigests(ended)]).differences).toEqual([]);
    expect(check(forged, [recordDigests(ended), recordDigests(forged)]).differences).toHaveLength(1);
  });
});

describe("an older session whose opening checkpoint covers only its lists", () => {
  const opened = aSession();
  const differences = async (session: Session) => {
    const head = legacyOpeningDigest(opened, sha256Hex);
    const heads = [{ kind: "list", id: opened.id, count: 1, head } as const];
    const checkpoint = { number: 1, at, previous: genesisHash, heads };
    const deps = stubDeps({
      checkpoints: { listAll: () => Promise.resolve([{ number: 1, checkpoint }]) },
      hasher: sha256Hex,
      seatChanges: {
        getLogHead: () => Promise.resolve({ version: 0, chainHead: genesisHash }),
        listChain: () => Promise.resolve([]),
      },
    });
    const checks = await verifyCheckpoints(deps, { sessions: [session] });
    return checks.flatMap((check) => check.differences);
  };

  it("still passes, and a change is still detected", async () => {
    await expect(differences(opened)).resolves.toEqual([]);
    await expect(differences({ ...opened, flagPlaces: 5 })).resolves.toHaveLength(1);
  });
});
