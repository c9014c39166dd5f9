import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { SessionStore } from "#functions/ports/votes/sessions.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { SessionSummary } from "#schemas/votes/session.ts";
import { SummaryWithCancellation } from "#schemas/votes/summary-with-cancellation.ts";
import { buildClusterYearWrite, findClusterYear } from "./ballots/cluster-years.ts";
import { createMeetingMethods, meetingKey } from "./ballots/dynamo-bloc-meetings.ts";
import { indexPartitions } from "./index-partitions.ts";
import { keys } from "./keys.ts";
import { buildFollowUpWrite } from "./messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "./messaging/mail-outbox.ts";
import {
  assembleSession,
  SessionItem,
  StoredSession,
  buildSessionWrites,
  BodySessionsRow,
  unfinishedSessions,
} from "./session-items.ts";
import type { TableWrite } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/**
 * Creates the DynamoDB session store. Each session has one partition, holding the session item followed by its parts.
 */
export function dynamoSessions(table: WorkTable): SessionStore {
  const find: SessionStore["find"] = async (id) =>
    // The session item is read before its parts and written atomically with them, so no part can be missing.
    assembleSession(await table.queryAll(StoredSession, { partition: keys.session(id).PK }));

  const projection = Object.keys(SessionSummary.shape);
  const unfinishedQuery = { ...unfinishedSessions, projection };
  // A national session's sort key starts with a date, and a bloc's with a letter.
  const nationalQuery = { ...unfinishedQuery, prefix: "0", throughPrefix: "9" };
  const seasonQuery = (seasonId: string) => ({
    index: "byPlace" as const,
    partition: indexPartitions.placeOfSessions(seasonId),
    newestFirst: true,
    projection,
  });
  const listBySeason: SessionStore["listBySeason"] = (seasonId) =>
    table.queryTracked(SessionSummary, seasonQuery(seasonId));

  const bodySessionsKey = ({ seasonId, body, clusterId }: Parameters<SessionStore["listByBody"]>[0]) =>
    keys.bodySessions(seasonId, body, clusterId);

  return {
    find,
    findHead: (id) => table.get(SessionItem, keys.session(id)),

    save: async (session, outbox) => {
      await table.write([
        ...buildSessionWrites(session),
        ...(outbox ? buildOutboxWrites(outbox.mails, outbox.at) : []),
        ...(outbox?.followUp
          ? [buildFollowUpWrite({ kind: outbox.followUp, recordId: session.id, at: outbox.at })]
          : []),
      ]);
      return { ...session, version: session.version + 1 };
    },

    create: async (session, snapshot) => {
      const { seasonId, body, clusterId } = session;
      const key = keys.bodySessions(seasonId, body, clusterId);
      const bodySessions = await table.get(BodySessionsRow, key);
      const version = bodySessions?.version ?? 0;
      if (version !== snapshot.openings)
        throw new StaleWrite(`Another session was opened in season ${seasonId} while opening ${session.id}`);

      const sessionIds = [...(bodySessions?.sessionIds ?? []), session.id];
      const writes: TableWrite[] = [
        ...buildSessionWrites(session),
        {
          put: { ...key, ...bodySessions, sessionIds, version: version + 1 },
          when: bodySessions ? { version } : "absent",
        },
        ...(snapshot.clusterYear ? [buildClusterYearWrite(snapshot.clusterYear, seasonId)] : []),
      ];

      // Only as many nominations are checked as fit in the transaction. A concurrent change to a later one counts as
      // made just after the opening.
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
      const summaries =
        ids.length > maxUnfilteredSessions
          ? await table.getMany(SummaryWithCancellation, ids.map(keys.session))
          : undefined;
      const idsToLoad = summaries?.filter(predicate).map(({ id }) => id) ?? ids;
      const [loaded, meetings] = await Promise.all([
        mapInBatches(idsToLoad, find),
        table.getMany(BlocMeeting, (bodySessions?.meetingIds ?? []).map(meetingKey)),
      ]);
      const found = loaded.filter((session) => session !== undefined);
      return {
        meetings: meetings.filter(({ state }) => state !== "draft"),
        sessions: found.filter(predicate),
        summaries: summaries ?? found,
        openings: bodySessions?.version ?? 0,
      };
    },

    listInProgress: async (scope) => {
      const bodySessions = await table.getMany(BodySessionsRow, scope.map(bodySessionsKey));
      const heads = await table.getMany(
        SessionSummary,
        bodySessions.flatMap(({ sessionIds }) => sessionIds).map(keys.session),
      );
      return heads.filter(isSessionUnfinished);
    },

    listAwaitingScoreIds: async (scope) =>
      (await table.getMany(BodySessionsRow, scope.map(bodySessionsKey))).flatMap((row) => row.awaitingScoreIds ?? []),

    findClusterYear: (clusterId, year) => findClusterYear(table, clusterId, year),
    ...createMeetingMethods(table),
    listBySeason,
    listPageBySeason: (seasonId, limit, cursor) =>
      table.queryLagging(SessionSummary, { ...seasonQuery(seasonId), limit, cursor }),

    listUnfinished: (only) => table.queryTracked(SessionSummary, only ? nationalQuery : unfinishedQuery),
    listUnfinishedPage: (limit) => table.queryLagging(SessionSummary, { ...nationalQuery, limit }),
  };
}

/** Up to this many sessions are loaded in full without first filtering on their summaries. */
const maxUnfilteredSessions = 3;

/** DynamoDB's limit on items per transaction. */
const maxTransactionItems = 100;
