import * as z from "zod";
import { Id } from "../../../schemas/primitives.ts";
import {
  Candidate,
  CandidateResult,
  Session,
  SessionSummary,
  SessionResult,
  Voter,
} from "../../../schemas/session.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import {
  endedSessionDigest,
  sessionOpeningDigest,
} from "../../../schemas/rules/session-digests.rules.ts";
import { isSessionUnfinished } from "../../../schemas/rules/rounds.rules.ts";
import type { SessionStore } from "../../ports/sessions.ts";
import { buildChainHeadWrite, buildFinalHashWrites } from "./dynamo-pending-heads.ts";
import { sha256Hex, keys, indexPartitions } from "./keys.ts";
import { buildComparisonWrites } from "./report-sums.ts";
import type { TableWrite } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/**
 * Creates the DynamoDB session store. Each session has one partition, holding the session item
 * followed by its parts.
 */
export const dynamoSessions = (table: WorkTable): SessionStore => {
  const find: SessionStore["find"] = async (id) =>
    // The session item is read before its parts and written atomically with them, so no part can be
    // missing.
    assembleSession(await table.queryAll(StoredSession, { partition: keys.session(id).PK }));

  const seasonQuery = (seasonId: string) => ({
    index: "byPlace" as const,
    partition: indexPartitions.placeOfSessions(seasonId),
    newestFirst: true,
  });
  const listBySeason: SessionStore["listBySeason"] = (seasonId) =>
    table.queryAll(SessionSummary, seasonQuery(seasonId));

  const bodySessionsKey = ({
    seasonId,
    body,
    clusterId,
  }: Parameters<SessionStore["listByBody"]>[0]) => keys.bodySessions(seasonId, body, clusterId);
  const loadSummaries = (ids: readonly Id[]) =>
    table.getMany(SessionSummary, ids.map(keys.session));

  return {
    find,

    save: async (session) => {
      await table.write(buildSessionWrites(session));
      return { ...session, version: session.version + 1 };
    },

    create: async (session, snapshot) => {
      const { seasonId, body, clusterId } = session;
      const key = keys.bodySessions(seasonId, body, clusterId);
      const bodySessions = await table.get(BodySessionsRow, key);
      const version = bodySessions?.version ?? 0;
      if (version !== snapshot.openings)
        throw new StaleWrite(
          `Another session was opened in season ${seasonId} while opening ${session.id}`,
        );
      const sessionIds = [...(bodySessions?.sessionIds ?? []), session.id];
      const writes: TableWrite[] = [
        ...buildSessionWrites(session),
        {
          put: { ...key, sessionIds, version: version + 1 },
          when: bodySessions ? { version } : "absent",
        },
      ];
      // Only as many nominations are checked as fit in the transaction. A concurrent change to a
      // later one counts as made just after the opening.
      const checked = snapshot.nominations.slice(0, maxTransactionItems - writes.length);
      await table.write([
        ...writes,
        ...checked.map((nomination): TableWrite => ({
          check: keys.nomination(nomination.id),
          when: { version: nomination.version },
        })),
      ]);
      return { ...session, version: session.version + 1 };
    },

    listByBody: async (scope, predicate) => {
      const bodySessions = await table.get(BodySessionsRow, bodySessionsKey(scope));
      const ids = bodySessions?.sessionIds ?? [];
      const idsToLoad =
        ids.length > maxUnfilteredSessions
          ? (await loadSummaries(ids)).filter(predicate).map(({ id }) => id)
          : ids;
      const loaded = await mapInBatches(idsToLoad, find);
      return {
        sessions: loaded.filter((session) => session !== undefined).filter(predicate),
        openings: bodySessions?.version ?? 0,
      };
    },

    listInProgress: async (scope) => {
      const bodySessions = await table.getMany(BodySessionsRow, scope.map(bodySessionsKey));
      const heads = await loadSummaries(bodySessions.flatMap(({ sessionIds }) => sessionIds));
      return heads.filter(isSessionUnfinished);
    },

    listBySeason,
    listPageBySeason: (seasonId, limit, cursor) =>
      table.query(SessionSummary, { ...seasonQuery(seasonId), limit, cursor }),

    listUnfinished: (limit) =>
      table.queryAll(
        SessionSummary,
        { index: "byDue", partition: indexPartitions.dueOf("SESSIONS") },
        limit,
      ),
  };
};

/** Up to this many sessions are loaded in full without first filtering on their summaries. */
const maxUnfilteredSessions = 3;

/** DynamoDB's limit on items per transaction. */
const maxTransactionItems = 100;

/**
 * The sessions that a voting body has opened in a season. Its version makes one of two concurrent
 * openings fail.
 */
export const BodySessionsRow = z.object({ sessionIds: z.array(Id), version: z.int().positive() });

/** Builds the writes for a session: its item, parts, audit heads and report row. */
const buildSessionWrites = (session: Session): TableWrite[] => [
  {
    put: {
      ...keys.session(session.id),
      placePK: indexPartitions.placeOfSessions(session.seasonId),
      placeSK: `${session.opensAt}#${session.id}`,
      ...(isUnfinished(session) && {
        duePK: indexPartitions.dueOf("SESSIONS"),
        dueSK: `${session.closesAt}#${session.id}`,
      }),
      ...buildSessionItem(session),
    },
    when: session.version === 0 ? "absent" : { version: session.version },
  },
  ...splitIntoParts(session).map((part): TableWrite => ({
    put: { ...keys.sessionPart(session.id, buildPartSortKey(part)), ...part },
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

/**
 * A cancelled session is finished once its members have been notified and its task token is
 * cleared.
 */
const isUnfinished = ({ state, taskToken, done = false }: Session): boolean =>
  state === "cancelled" ? taskToken !== undefined : !done;

const buildPartSortKey = (part: SessionPart): string => {
  const position = String(part.at).padStart(3, "0");
  return part.of === "results"
    ? `RESULTS#${part.round}#${position}`
    : `${part.of.toUpperCase()}#${position}`;
};

/*
 * A session with hundreds of nominees exceeds DynamoDB's 400 KB item limit, so its lists are stored
 * as separate parts. Parts are immutable: the lists are fixed at opening, and a result at the
 * count.
 */

const maxPartBytes = 150_000;

/** A session without its lists, which are stored as parts. */
const SessionItem = Session.omit({ electorate: true, candidates: true }).extend({
  item: z.literal("session"),
  results: z.array(SessionResult.omit({ candidates: true })),
});

const part = { item: z.literal("part"), at: z.int().nonnegative() };

/** A chunk of a session's voters, its nominees, or one round's results. */
const SessionPart = z.discriminatedUnion("of", [
  z.object({ ...part, of: z.literal("electorate"), things: z.array(Voter) }),
  z.object({ ...part, of: z.literal("candidates"), things: z.array(Candidate) }),
  z.object({
    ...part,
    of: z.literal("results"),
    round: z.int().positive(),
    things: z.array(CandidateResult),
  }),
]);
type SessionPart = z.infer<typeof SessionPart>;

/** Any item in a session's partition. */
const StoredSession = z.union([SessionItem, SessionPart]);

/**
 * Splits a session's lists into parts: voters and nominees for a new session, and the results of
 * each round.
 */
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
const buildSessionItem = (session: Session): z.infer<typeof SessionItem> => {
  const { electorate: _electorate, candidates: _candidates, ...rest } = session;
  return {
    ...rest,
    item: "session",
    results: session.results.map(({ candidates: _counted, ...result }) => result),
    version: session.version + 1,
  };
};

/** Reassembles a session from its item and parts. */
const assembleSession = (stored: readonly z.infer<typeof StoredSession>[]) => {
  const head = stored.find((row) => row.item === "session");
  if (!head) return undefined;
  const parts = stored.filter((row) => row.item === "part").sort((row, other) => row.at - other.at);
  return Session.parse({
    ...head,
    electorate: parts.flatMap((row) => (row.of === "electorate" ? row.things : [])),
    candidates: parts.flatMap((row) => (row.of === "candidates" ? row.things : [])),
    results: head.results.map((result) => ({
      ...result,
      candidates: parts.flatMap((row) =>
        row.of === "results" && row.round === result.round ? row.things : [],
      ),
    })),
  });
};

const chunkBySize = <Item>(items: readonly Item[]): Item[][] => {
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
};
