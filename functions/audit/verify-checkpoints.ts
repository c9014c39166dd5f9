import type { Decision } from "../../schemas/decision.ts";
import type { Session } from "../../schemas/session.ts";
import type { Check } from "../../schemas/verification.ts";
import { endedDecisionDigest } from "../../schemas/rules/decision-digest.rules.ts";
import { decisionNumber } from "../../schemas/rules/decision-number.rules.ts";
import { endedDigest, openingDigest } from "../../schemas/rules/session-digests.rules.ts";
import { olderOpeningDigest } from "../votes/count/check-ballots.rules.ts";
import type { World } from "../ports/deps.ts";
import {
  checkBallotsLeft,
  checkSealed,
  readSealed,
  type Sealed,
  type StandingChain,
} from "./check-checkpoints.rules.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";
import { readable } from "./read-records.ts";

/** What was read of a subject, and is held against the checkpoints. */
type Standing = {
  readonly records?: readonly NominationRecord[];
  readonly sessions?: readonly Session[];
  readonly decisions?: readonly Decision[];
};

type Reading = Pick<World, "checkpoints" | "digester">;

/** Checks the checkpoints themselves, and that nothing they sealed was changed or taken away since. */
export const verifyCheckpoints =
  (world: Reading & Pick<World, "seatChanges">) =>
  async (standing: Standing): Promise<readonly Check[]> => {
    const read = await readable("a checkpoint", () => world.checkpoints.all());
    if (read.outcome === "spoilt") return [{ checked: "Checkpoints.", differences: [read.why] }];
    const { check, sealed } = readSealed(read.found, world.digester);
    const seats = await readable("the log of roles", () => world.seatChanges.log());
    const chains = [
      ...chainsOf(standing),
      ...listsOf(standing, sealed, world.digester),
      ...endedOf(standing, world.digester),
      ...(seats.outcome === "read" && seats.found.length > 0
        ? [{ kind: "seats", id: "seats", called: "log of roles", parts: seats.found } as const]
        : []),
    ];
    const { sessions = [] } = standing;
    return [
      check,
      checkSealed(chains, sealed),
      ...(sessions.length > 0 ? [checkBallotsLeft(sessions, sealed)] : []),
    ];
  };

const chainsOf = ({ records = [], sessions = [], decisions = [] }: Standing): StandingChain[] => [
  ...records.map(({ nomination, events }): StandingChain => ({
    kind: "nomination",
    id: nomination.id,
    parts: events,
    called: `${nomination.nominee.name} (${nomination.id})`,
  })),
  ...sessions
    .filter(({ results }) => results.length > 0)
    .map(({ id, title, results }): StandingChain => ({
      kind: "session",
      id,
      called: title,
      parts: results.map(({ digest, countedAt }) => ({ hash: digest, at: countedAt })),
    })),
  ...decisions.flatMap(({ id, number = 0, file }): StandingChain[] =>
    file
      ? [{ kind: "decision", id, called: decisionNumber(number), parts: [{ hash: file.sha256 }] }]
      : [],
  ),
];

/** Sessions as they were opened. Those of before the first that was sealed so may be in no checkpoint. */
const listsOf = (
  { sessions = [] }: Standing,
  { heads }: Sealed,
  sha256: World["digester"],
): StandingChain[] => {
  const first = heads.find(({ kind }) => kind === "list")?.by.at;
  return sessions.map((session) => {
    const { id, title, opensAt, calledAt: at = opensAt } = session;
    const known = first !== undefined && first <= at;
    const older = olderOpeningDigest(session, sha256);
    const isOlder = heads.some((one) => one.kind === "list" && one.id === id && one.head === older);
    return {
      kind: "list",
      id,
      called: `${title}, as it was opened`,
      parts: [{ hash: isOlder ? older : openingDigest(session, sha256), ...(known && { at }) }],
    };
  });
};

/** Everything that sessions and decisions say which have ended. */
const endedOf = (
  { sessions = [], decisions = [] }: Standing,
  sha256: World["digester"],
): StandingChain[] =>
  [
    ...sessions.map((one) => ({
      id: one.id,
      name: one.title,
      hash: endedDigest(one, sha256),
    })),
    ...decisions.map((one) => ({
      id: one.id,
      name: decisionNumber(one.number ?? 0),
      hash: endedDecisionDigest(one, sha256),
    })),
  ].flatMap(({ id, name, hash }) =>
    hash === undefined
      ? []
      : [{ kind: "record", id, called: `${name}, all that is told of it`, parts: [{ hash }] }],
  );

/** What the checkpoints know of a record that is not there any more; nothing when they never knew it. */
export const verifyGone =
  (world: Reading) =>
  async (idOrName: string): Promise<readonly Check[] | undefined> => {
    const { check, sealed } = readSealed(await world.checkpoints.all(), world.digester);
    const last = sealed.heads.findLast(({ id, name }) => id === idOrName || name === idOrName);
    return (
      last && [
        check,
        {
          checked: `The ${last.kind} ${idOrName}, as checkpoints know it.`,
          differences: [
            `it is not there, and checkpoint ${last.by.number} of ${last.by.at} sealed it: the record was removed`,
          ],
        },
      ]
    );
  };
