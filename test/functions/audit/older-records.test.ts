import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { checkRecordDigests } from "#functions/audit/checks/check-record-digests.rules.ts";
import { verifyCheckpoints } from "#functions/audit/verify/verify-checkpoints.ts";
import { legacyOpeningDigest } from "#functions/votes/results/check-ballots.rules.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { genesisHash, chainEvents } from "#schemas/values/audit-chain.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aGapAfter } from "#test/support/a-gap.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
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

describe("a paper that the upgrade to format 22 has listed", () => {
  const page = anAcceptedFile(ended.id, "minutes");
  const hashFiles = (...files: DossierFile[]) =>
    hashNominationRecords({ ...others, nomination: ended, files }, sha256Hex);
  const findDifferences = (files: DossierFile[], ...left: ReturnType<typeof recordDigests>[]) => {
    const event = { kind: "closed", at, actor: { kind: "system" }, facts: {} } as const;
    const chain = { id: ended.id, eventCount: 0, chainHead: genesisHash };
    const events = chainEvents(
      chain,
      left.map((digests) => ({ ...event, left: digests })),
      sha256Hex,
    );
    return checkRecordDigests([{ ...others, nomination: ended, events, files }], [], sha256Hex).differences;
  };

  it("verifies although an earlier release has hashed a placeholder after a rollback", () => {
    const gap = aGapAfter(page);
    const hashedGap = { [`file ${gap.id}`]: genesisHash, [`removal of ${gap.id}`]: genesisHash };
    expect(findDifferences([page, gap], { ...hashFiles(page), ...hashedGap })).toEqual([]);
  });

  it("fails if a page was turned into a placeholder", () => {
    expect(findDifferences([{ ...aGapAfter(page), id: page.id }], hashFiles(page))).toHaveLength(1);
  });

  it("verifies a page that has left a place beyond the twentieth", () => {
    const rest = Array.from({ length: 21 }, () => anAcceptedFile(ended.id, "minutes"));
    const [before, after] = [22, 21].map((position) => ({ ...page, position }));
    expect(findDifferences([...rest, after], hashFiles(...rest, before), hashFiles(after))).toEqual([]);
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
