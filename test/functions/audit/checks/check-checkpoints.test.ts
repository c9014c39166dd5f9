import { expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import {
  boxCheckpointId,
  checkChainHeads,
  checkNoBallotsRemoved,
  replayCheckpoints,
} from "#functions/audit/checks/check-checkpoints.rules.ts";
import type { Checkpoint } from "#schemas/audit/checkpoint.ts";
import { canonicalJson, genesisHash } from "#schemas/values/audit-chain.ts";
import { aCountedSession } from "#test/support/a-counted-session.ts";
import { anId } from "#test/support/a-session.ts";

const { session } = aCountedSession();
const parts = [{ hash: "a".repeat(64) }, { hash: "b".repeat(64) }];
const chain = { kind: "nomination", id: anId("n", 1), called: "HTX số 1", parts } as const;
const first: Checkpoint = {
  number: 1,
  at: "2022-10-11T01:00:00.000Z",
  previous: genesisHash,
  heads: [{ kind: "nomination", id: chain.id, count: 2, head: "b".repeat(64) }],
};
const second: Checkpoint = {
  number: 2,
  at: "2022-10-12T01:00:00.000Z",
  previous: sha256Hex(canonicalJson(first)),
  heads: [{ kind: "box", id: boxCheckpointId(session.id, 1), count: 5, head: genesisHash }],
};
const replay = (...checkpoints: Checkpoint[]) =>
  replayCheckpoints(
    checkpoints.map((checkpoint) => ({ number: checkpoint.number, checkpoint })),
    sha256Hex,
  );
const { check, checkpointed } = replay(first, second);

it("finds nothing in records that are as the checkpoints saw them", () => {
  const checks = [check, checkChainHeads([chain], checkpointed), checkNoBallotsRemoved([session], checkpointed)];
  expect(checks.flatMap(({ differences }) => differences)).toEqual([]);
});

it("detects a checkpoint that was exchanged for another signed one", () => {
  const exchanged = { ...first, at: "2022-10-11T02:00:00.000Z" };
  expect(replay(exchanged, second).check.differences).toEqual(["checkpoint 2 is not chained to the previous one"]);
});

it("detects a chain that has lost its last entry", () => {
  expect(checkChainHeads([{ ...chain, parts: parts.slice(0, 1) }], checkpointed).differences).toEqual([
    expect.stringContaining("recorded 2 entries, but only 1 remain"),
  ]);
});

it("detects a count of fewer ballots than a checkpoint saw", () => {
  const results = session.results.map((result) => ({ ...result, present: 4 }));
  expect(checkNoBallotsRemoved([{ ...session, results }], checkpointed).differences).toEqual([
    expect.stringContaining("recorded 5 ballots, but 4 were counted"),
  ]);
});
