import * as z from "zod";
import { Id } from "#schemas/primitives.ts";
import { endedSessionDigest, sessionOpeningDigest } from "#schemas/rules/votes/session-digests.rules.ts";
import { Candidate, CandidateResult, Session, SessionResult, Voter } from "#schemas/votes/session.ts";
import { indexPartitions } from "./index-partitions.ts";
import { buildLeaveWrite } from "./indexes/tracked-lists.ts";
import { sha256Hex, keys } from "./keys.ts";
import { buildChainHeadWrite, buildFinalHashWrites } from "./nominations/dynamo-pending-heads.ts";
import { buildComparisonWrites } from "./report-sums.ts";
import type { TableWrite } from "./table-writes.ts";

export const unfinishedSessions = {
  index: "byDue",
  partition: indexPartitions.dueOf("SESSIONS"),
} as const;

/** Builds the writes for a session: its item, parts, audit heads and report row. */
export const buildSessionWrites = (session: Session): TableWrite[] => [
  {
    put: {
      ...keys.session(session.id),
      placePK: indexPartitions.placeOfSessions(session.seasonId),
      placeSK: `${session.opensAt}#${session.id}`,
      ...(isUnfinished(session) && {
        duePK: unfinishedSessions.partition,
        dueSK: `${session.allianceId === undefined ? "" : "bloc#"}${session.closesAt}#${session.id}`,
      }),
      ...buildSessionItem(session),
    },
    when: session.version === 0 ? "absent" : { version: session.version },
  },
  ...(isUnfinished(session) ? [] : [buildLeaveWrite(unfinishedSessions, keys.session(session.id), session.closesAt)]),
  ...splitIntoParts(session).map((part): TableWrite => ({
    put: { ...keys.sessionPart(session.id, buildPartSortKey(part)), ...part, things: JSON.stringify(part.things) },
  })),
  ...(session.version === 0
    ? [
        buildChainHeadWrite({
          kind: "list",
          id: session.id,
          count: 1,
          head: sessionOpeningDigest(session, sha256Hex),
        }),
      ]
    : []),
  ...buildFinalHashWrites(session.id, endedSessionDigest(session, sha256Hex)),
  ...buildComparisonWrites(session),
  ...session.results
    .slice(-1)
    .map(({ digest: head }) =>
      buildChainHeadWrite({ kind: "session", id: session.id, count: session.results.length, head }),
    ),
];

/** A cancelled session is finished once its members have been notified and its task token is cleared. */
const isUnfinished = ({ state, taskToken, done = false }: Session): boolean =>
  state === "cancelled" ? taskToken !== undefined : !done;

function buildPartSortKey(part: SessionPart): string {
  const position = String(part.at).padStart(3, "0");
  return part.of === "results" ? `RESULTS#${part.round}#${position}` : `${part.of.toUpperCase()}#${position}`;
}

/*
 * A session with hundreds of nominees exceeds DynamoDB's 400 KB item limit, so its lists are stored as separate parts.
 * Parts are immutable: the lists are fixed at opening, and a result at the count.
 */

const maxPartBytes = 150_000;

/** A session without its lists, which are stored as parts. */
export const SessionItem = Session.omit({ electorate: true, candidates: true }).extend({
  item: z.literal("session"),
  results: z.array(SessionResult.omit({ candidates: true })),
});

const part = { item: z.literal("part"), at: z.int().nonnegative() };

/**
 * A part's list is stored as JSON text, which is much cheaper to read than nested attributes. Data formats before 8
 * stored the list itself.
 */
const listOf = <Item extends z.ZodType>(item: Item) =>
  z.preprocess((stored, context): unknown => {
    if (typeof stored !== "string") return stored;
    try {
      return JSON.parse(stored);
    } catch {
      context.addIssue("The list is not JSON");
      return z.NEVER;
    }
  }, z.array(item));

/** A chunk of a session's voters, its nominees, or one round's results. */
const SessionPart = z.discriminatedUnion("of", [
  z.object({ ...part, of: z.literal("electorate"), things: listOf(Voter) }),
  z.object({ ...part, of: z.literal("candidates"), things: listOf(Candidate) }),
  z.object({
    ...part,
    of: z.literal("results"),
    round: z.int().positive(),
    things: listOf(CandidateResult),
  }),
]);
type SessionPart = z.infer<typeof SessionPart>;

export const StoredSession = z.union([SessionItem, SessionPart]);

/** Splits a session's lists into parts: voters and nominees for a new session, and the results of each round. */
const splitIntoParts = (session: Session): SessionPart[] => [
  ...(session.version === 0
    ? [
        ...chunkBySize(session.electorate).map((things, at): SessionPart => ({
          item: "part",
          of: "electorate",
          at,
          things,
        })),
        ...chunkBySize(session.candidates).map((things, at): SessionPart => ({
          item: "part",
          of: "candidates",
          at,
          things,
        })),
      ]
    : []),
  ...session.results.flatMap(({ round, candidates }) =>
    chunkBySize(candidates).map((things, at): SessionPart => ({
      item: "part",
      of: "results",
      at,
      round,
      things,
    })),
  ),
];

/** Builds the session item, without the lists that are stored as parts. */
function buildSessionItem(session: Session): z.infer<typeof SessionItem> {
  const { electorate: _electorate, candidates: _candidates, ...rest } = session;
  return {
    ...rest,
    item: "session",
    results: session.results.map(({ candidates: _counted, ...result }) => result),
    version: session.version + 1,
  };
}

export function assembleSession(stored: readonly z.infer<typeof StoredSession>[]): Session | undefined {
  const head = stored.find((row) => row.item === "session");
  if (!head) return undefined;
  const { item: _item, ...fields } = head;
  const parts = stored.filter((row) => row.item === "part").sort((row, other) => row.at - other.at);
  const electorate = parts.flatMap((row) => (row.of === "electorate" ? row.things : []));
  const candidates = parts.flatMap((row) => (row.of === "candidates" ? row.things : []));
  if (electorate.length === 0 || candidates.length === 0)
    throw new Error(`The voters or nominees of session ${head.id} are missing`);
  return {
    ...fields,
    electorate,
    candidates,
    results: head.results.map((result) =>
      SessionResult.parse({
        ...result,
        candidates: parts.flatMap((row) => (row.of === "results" && row.round === result.round ? row.things : [])),
      }),
    ),
  };
}

function chunkBySize<Item>(items: readonly Item[]): Item[][] {
  const chunks: Item[][] = [[]];
  let size = 0;
  for (const item of items) {
    const itemBytes = Buffer.byteLength(JSON.stringify(item));
    if (size > 0 && size + itemBytes > maxPartBytes) {
      chunks.push([]);
      size = 0;
    }
    chunks.at(-1)?.push(item);
    size += itemBytes;
  }
  return chunks;
}

/** The sessions that a voting body has opened in a season. Its version makes one of two concurrent openings fail. */
export const BodySessionsRow = z.object({
  sessionIds: z.array(Id),
  meetingIds: z.array(Id).optional(),
  awaitingScoreIds: z.array(Id).optional(),
  version: z.int().positive(),
});
