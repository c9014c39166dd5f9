import * as z from "zod";
import { Id } from "../../../schemas/primitives.ts";
import {
  Candidate,
  CandidateResult,
  Session,
  SessionHead,
  SessionResult,
  Voter,
} from "../../../schemas/session.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { endedDigest, openingDigest } from "../../../schemas/rules/session-digests.rules.ts";
import { isUnderWay } from "../../../schemas/rules/rounds.rules.ts";
import type { Sessions } from "../../ports/sessions.ts";
import { moved, sealedRecord } from "./dynamo-moved-heads.ts";
import { digest, keys, lists } from "./keys.ts";
import { comparedWrites } from "./report-sums.ts";
import type { Write } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** Sessions, each in a partition of its own: the item first, then the parts that it names. */
export const dynamoSessions = (table: WorkTable): Sessions => {
  const find: Sessions["find"] = async (id) =>
    // The item is read before its parts and written with them, so no part of it can be missing.
    sessionFrom(await table.all(StoredSession, { partition: keys.session(id).PK }));

  const inSeason = (seasonId: string) => ({
    index: "byPlace" as const,
    partition: lists.placeOfSessions(seasonId),
    newestFirst: true,
  });
  const ofSeason: Sessions["ofSeason"] = (seasonId) => table.all(SessionHead, inSeason(seasonId));

  const keyOf = ({ seasonId, body, clusterId }: Parameters<Sessions["ofBody"]>[0]) =>
    keys.opened(seasonId, body, clusterId);
  const headsOf = (ids: readonly Id[]) => table.getMany(SessionHead, ids.map(keys.session));

  return {
    find,

    save: async (session) => {
      await table.write(writesOf(session));
      return { ...session, version: session.version + 1 };
    },

    open: async (session, seen) => {
      const { seasonId, body, clusterId } = session;
      const key = keys.opened(seasonId, body, clusterId);
      const opened = await table.get(Opened, key);
      const version = opened?.version ?? 0;
      if (version !== seen.openings) throw new StaleWrite("another session was opened");
      const sessionIds = [...(opened?.sessionIds ?? []), session.id];
      const writes: Write[] = [
        ...writesOf(session),
        {
          put: { ...key, sessionIds, version: version + 1 },
          when: opened ? { version } : "absent",
        },
      ];
      // Of a list that is longer, whoever leaves at this moment counts as having left just after.
      const checked = seen.nominations.slice(0, mostWrites - writes.length);
      await table.write([
        ...writes,
        ...checked.map((one): Write => ({
          check: keys.nomination(one.id),
          when: { version: one.version },
        })),
      ]);
      return { ...session, version: session.version + 1 };
    },

    ofBody: async (of, needed) => {
      const opened = await table.get(Opened, keyOf(of));
      const ids = opened?.sessionIds ?? [];
      const wanted =
        ids.length > fewSessions ? (await headsOf(ids)).filter(needed).map(({ id }) => id) : ids;
      const found = await fewAtOnce(wanted, find);
      return {
        sessions: found.filter((session) => session !== undefined).filter(needed),
        openings: opened?.version ?? 0,
      };
    },

    headsUnderWay: async (of) => {
      const opened = await table.getMany(Opened, of.map(keyOf));
      const heads = await headsOf(opened.flatMap(({ sessionIds }) => sessionIds));
      return heads.filter(isUnderWay);
    },

    ofSeason,
    ofSeasonFrom: (seasonId, limit, cursor) =>
      table.query(SessionHead, { ...inSeason(seasonId), limit, cursor }),

    unfinished: (most) =>
      table.all(SessionHead, { index: "byDue", partition: lists.dueOf("SESSIONS") }, most),
  };
};

/** So many are read whole before it is known which of them are needed. */
const fewSessions = 3;

/** What one transaction may hold. */
const mostWrites = 100;

/** The sessions that a body has opened in a season: of two opened at once, one finds that it moved. */
export const Opened = z.object({ sessionIds: z.array(Id), version: z.int().positive() });

/** A session as it is written, with those of its parts that are new. */
const writesOf = (session: Session): Write[] => [
  {
    put: {
      ...keys.session(session.id),
      placePK: lists.placeOfSessions(session.seasonId),
      placeSK: `${session.opensAt}#${session.id}`,
      ...(unfinished(session) && {
        duePK: lists.dueOf("SESSIONS"),
        dueSK: `${session.closesAt}#${session.id}`,
      }),
      ...itemOf(session),
    },
    when: session.version === 0 ? "absent" : { version: session.version },
  },
  ...partsOf(session).map((part): Write => ({
    put: { ...keys.sessionPart(session.id, sortOf(part)), ...part },
  })),
  ...(session.version === 0
    ? [moved({ kind: "list", id: session.id, count: 1, head: openingDigest(session, digest) })]
    : []),
  ...sealedRecord(session.id, endedDigest(session, digest)),
  ...comparedWrites(session),
  ...session.results
    .slice(-1)
    .map(({ digest: head }) =>
      moved({ kind: "session", id: session.id, count: session.results.length, head }),
    ),
];

/** A cancelled session is finished when its members were told and its workflow's token is gone. */
const unfinished = ({ state, taskToken, done = false }: Session): boolean =>
  state === "cancelled" ? taskToken !== undefined : !done;

const sortOf = (part: SessionPart): string => {
  const at = String(part.at).padStart(3, "0");
  return part.of === "results" ? `RESULTS#${part.round}#${at}` : `${part.of.toUpperCase()}#${at}`;
};

/*
 * A session with hundreds of nominees is larger than the 400 KB that an item may be, so its lists
 * are kept as parts beside it. Parts are written once and never change: the list is fixed at the
 * opening and a result at the count.
 */

const largestPart = 150_000;

/** A session without its lists. */
const SessionItem = Session.omit({ electorate: true, candidates: true }).extend({
  item: z.literal("session"),
  results: z.array(SessionResult.omit({ candidates: true })),
});

const part = { item: z.literal("part"), at: z.int().nonnegative() };

/** Some of a session's voters, of its nominees, or of the results of one of its rounds. */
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

/** What lies in a session's partition. */
const StoredSession = z.union([SessionItem, SessionPart]);

/** The parts that a session is kept in: the lists when it is new, and one round's result. */
const partsOf = (session: Session): SessionPart[] => [
  ...(session.version === 0
    ? [
        ...chunks(session.electorate).map((things, at): SessionPart => ({
          item: "part",
          of: "electorate",
          at,
          things,
        })),
        ...chunks(session.candidates).map((things, at): SessionPart => ({
          item: "part",
          of: "candidates",
          at,
          things,
        })),
      ]
    : []),
  ...session.results.flatMap(({ round, candidates }) =>
    chunks(candidates).map((things, at): SessionPart => ({
      item: "part",
      of: "results",
      at,
      round,
      things,
    })),
  ),
];

/** The session item, without what its parts hold. */
const itemOf = (session: Session): z.infer<typeof SessionItem> => {
  const { electorate: _electorate, candidates: _candidates, ...rest } = session;
  return {
    ...rest,
    item: "session",
    results: session.results.map(({ candidates: _counted, ...result }) => result),
    version: session.version + 1,
  };
};

/** Puts a session together again, in the order in which its parts were cut. */
const sessionFrom = (stored: readonly z.infer<typeof StoredSession>[]) => {
  const head = stored.find((one) => one.item === "session");
  if (!head) return undefined;
  const parts = stored.filter((one) => one.item === "part").sort((one, two) => one.at - two.at);
  return Session.parse({
    ...head,
    electorate: parts.flatMap((one) => (one.of === "electorate" ? one.things : [])),
    candidates: parts.flatMap((one) => (one.of === "candidates" ? one.things : [])),
    results: head.results.map((result) => ({
      ...result,
      candidates: parts.flatMap((one) =>
        one.of === "results" && one.round === result.round ? one.things : [],
      ),
    })),
  });
};

const chunks = <Thing>(things: readonly Thing[]): Thing[][] => {
  const cut: Thing[][] = [[]];
  let size = 0;
  for (const thing of things) {
    const weight = Buffer.byteLength(JSON.stringify(thing));
    if (size > 0 && size + weight > largestPart) {
      cut.push([]);
      size = 0;
    }
    cut.at(-1)?.push(thing);
    size += weight;
  }
  return cut;
};
