import type { Deps } from "#functions/ports/deps.ts";
import { legacyOpeningDigest } from "#functions/votes/results/check-ballots.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision } from "#schemas/decision.ts";
import { endedDecisionDigest } from "#schemas/rules/decisions/decision-digest.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { endedSessionDigest, sessionOpeningDigest } from "#schemas/rules/votes/session-digests.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import {
  checkNoBallotsRemoved,
  checkChainHeads,
  replayCheckpoints,
  type CheckpointedHeads,
  type CurrentChain,
} from "../checks/check-checkpoints.rules.ts";
import type { NominationRecord } from "../checks/check-nominations.rules.ts";
import { loadSeatLog } from "./load-seat-log.ts";
import { tryRead } from "./read-records.ts";

type AuditedRecords = {
  readonly records?: readonly NominationRecord[];
  readonly sessions?: readonly Session[];
  readonly decisions?: readonly Decision[];
};

type CheckpointDeps = Pick<Deps, "checkpoints" | "hasher">;

/** Verifies the checkpoints themselves, and that nothing they recorded has been changed or removed. */
export async function verifyCheckpoints(
  deps: CheckpointDeps & Pick<Deps, "seatChanges">,
  audited: AuditedRecords,
): Promise<readonly VerificationCheck[]> {
  const result = await tryRead("a checkpoint", () => deps.checkpoints.listAll());
  if (result.outcome === "corrupt") return [{ checked: "Checkpoints.", differences: [result.why] }];
  const { check, checkpointed } = replayCheckpoints(result.found, deps.hasher);
  const seats = await tryRead("the log of roles", async () => (await loadSeatLog(deps)).events);
  const chains = [
    ...buildChains(audited),
    ...buildOpeningChains(audited, checkpointed, deps.hasher),
    ...buildFinishedRecordChains(audited, deps.hasher),
    ...(seats.outcome === "read" && seats.found.length > 0
      ? [{ kind: "seats", id: "seats", called: "log of roles", parts: seats.found } as const]
      : []),
  ];
  const { sessions = [] } = audited;
  return [
    check,
    checkChainHeads(chains, checkpointed),
    ...(sessions.length > 0 ? [checkNoBallotsRemoved(sessions, checkpointed)] : []),
  ];
}

const buildChains = ({ records = [], sessions = [], decisions = [] }: AuditedRecords): CurrentChain[] => [
  ...records.map(({ nomination, events }): CurrentChain => ({
    kind: "nomination",
    id: nomination.id,
    parts: events,
    called: `${nomination.nominee.name} (${nomination.id})`,
  })),
  ...sessions
    .filter(({ results }) => results.length > 0)
    .map(({ id, title, results }): CurrentChain => ({
      kind: "session",
      id,
      called: title,
      parts: results.map(({ digest, countedAt }) => ({ hash: digest, at: countedAt })),
    })),
  ...decisions.flatMap(({ id, number = 0, file }): CurrentChain[] =>
    file
      ? [
          {
            kind: "decision",
            id,
            called: formatDecisionNumber(number),
            parts: [{ hash: file.sha256 }],
          },
        ]
      : [],
  ),
];

/**
 * Builds a one-entry chain from each session's opening digest. Sessions older than the first checkpointed opening need
 * not be in a checkpoint.
 */
function buildOpeningChains(
  { sessions = [] }: AuditedRecords,
  { heads }: CheckpointedHeads,
  sha256: Deps["hasher"],
): CurrentChain[] {
  const first = heads.find(({ kind }) => kind === "list")?.by.at;
  return sessions.map((session) => {
    const { id, title, opensAt, calledAt: at = opensAt } = session;
    const expectsCheckpoint = first !== undefined && first <= at;
    const legacyDigest = legacyOpeningDigest(session, sha256);
    const usesLegacyDigest = heads.some((item) => item.kind === "list" && item.id === id && item.head === legacyDigest);
    return {
      kind: "list",
      id,
      called: `${title}, as opened`,
      parts: [
        {
          hash: usesLegacyDigest ? legacyDigest : sessionOpeningDigest(session, sha256),
          ...(expectsCheckpoint && { at }),
        },
      ],
    };
  });
}

/** Builds a one-entry chain from the full-record digest of each finished session and decision. */
const buildFinishedRecordChains = (
  { sessions = [], decisions = [] }: AuditedRecords,
  sha256: Deps["hasher"],
): CurrentChain[] =>
  [
    ...sessions.map((item) => ({
      id: item.id,
      name: item.title,
      hash: endedSessionDigest(item, sha256),
    })),
    ...decisions.map((item) => ({
      id: item.id,
      name: formatDecisionNumber(item.number ?? 0),
      hash: endedDecisionDigest(item, sha256),
    })),
  ].flatMap(({ id, name, hash }) =>
    hash === undefined ? [] : [{ kind: "record", id, called: `${name}, full record`, parts: [{ hash }] }],
  );

/** Reports a missing record as removed if a checkpoint recorded it. Returns undefined if none did. */
export async function verifyMissingRecord(
  deps: CheckpointDeps,
  idOrName: string,
): Promise<readonly VerificationCheck[] | undefined> {
  const { check, checkpointed } = replayCheckpoints(await deps.checkpoints.listAll(), deps.hasher);
  const last = checkpointed.heads.findLast(({ id, name }) => id === idOrName || name === idOrName);
  return (
    last && [
      check,
      {
        checked: `The ${last.kind} ${idOrName}, as recorded by checkpoints.`,
        differences: [
          `the record was removed: it is missing, but checkpoint ${last.by.number} of ${last.by.at} recorded it`,
        ],
      },
    ]
  );
}
