import * as z from "zod";
import type { Decision } from "../../../schemas/decision.ts";
import { DossierFile, DossierVersion } from "../../../schemas/dossier.ts";
import { NominationEvent } from "../../../schemas/event.ts";
import {
  listedAttributes,
  ListedNomination,
  Nominated,
  Nomination,
} from "../../../schemas/nomination.ts";
import { StageRecord } from "../../../schemas/stage.ts";
import { linked } from "../../../schemas/values/audit-chain.ts";
import { awaitsVote } from "../../../schemas/rules/cluster.rules.ts";
import { leftBehind } from "../../../schemas/rules/left-behind.rules.ts";
import type { Nominations } from "../../ports/nominations.ts";
import { changeListing } from "./dynamo-changes.ts";
import { moved } from "./dynamo-moved-heads.ts";
import { digest, keys, lists } from "./keys.ts";
import { mailWrites } from "./kept-mail.ts";
import { queueOfName } from "./named.ts";
import { begunBy, ofOwner } from "./of-owner.ts";
import { openNominations, placeByDue } from "./open-nominations.ts";
import { objectionWrite, publicWord, publishedWrite } from "./public-word.ts";
import { nominationSumWrites, stageSumWrites } from "./report-sums.ts";
import type { Write } from "./table-writes.ts";
import { rowAs, type WorkTable } from "./work-table.ts";

const pageSize = 50;

/** Where a nomination is listed: with its owner always, with holder, queue and desk while open. */
export const listing = (nomination: Nomination) => ({
  placePK: lists.placeOfOwner(nomination.ownerId),
  placeSK: `${nomination.createdAt}#${nomination.id}`,
  ...(nomination.state !== "closed" &&
    nomination.holder && {
      holderPK: lists.holderOfSeat(nomination.holder, awaitsVote(nomination)),
      holderSK: `${nomination.due ?? "9999"}#${nomination.id}`,
      duePK: lists.dueOfNomination(nomination.id),
      dueSK: placeByDue(nomination),
    }),
  ...(nomination.state === "draft" &&
    nomination.writing && {
      holderPK: lists.holderOfWriting(nomination.writing.personId),
      holderSK: `${nomination.createdAt}#${nomination.id}`,
    }),
  ...(nomination.state === "in-stage" && {
    queuePK: queueOf(nomination),
    queueSK: `${nomination.since}#${nomination.id}`,
  }),
});

const queueOf = ({ seasonId, route, current, clusterId }: Nomination): string => {
  const stage = route[current]?.name ?? "draft";
  return lists.queueOfStage(seasonId, stage, stage === "cluster-vote" ? clusterId : undefined);
};

const stageWrite = (stage: StageRecord): Write => ({
  put: { ...keys.stage(stage.nominationId, stage.visit), ...stage, version: stage.version + 1 },
  when: stage.version === 0 ? "absent" : { version: stage.version },
});

/** A nominee is found by name for as long as the nomination is on its way. */
export const placeOfNominee = ({ id, nominee, ending }: Nominated) =>
  ending === undefined ? queueOfName("NOMINEES", { id, name: nominee.name }) : {};

/** What reports count of a nomination, written when it was first sent in and whenever that changes. */
const nominatedWrite = (before: Nomination | undefined, after: Nomination): Write[] => {
  if (after.dossierVersion === 0) return [];
  const entry = Nominated.parse(after);
  const stood = before && before.dossierVersion > 0 ? Nominated.parse(before) : undefined;
  if (JSON.stringify(entry) === JSON.stringify(stood)) return [];
  return [
    { put: { ...keys.nominated(after.seasonId, after.id), ...placeOfNominee(entry), ...entry } },
    ...nominationSumWrites(stood, entry),
  ];
};

const movedOn = ({ id, version }: Pick<Decision, "id" | "version">): Write => ({
  at: keys.decision(id),
  set: { version: version + 1 },
  when: { version },
});

const Row = z.looseObject({ SK: z.string() });

/** Events and files lie side by side, and most who ask for the ones ask for the others: one request brings both. */
const told = async <Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  id: string,
  kind: "EVENT#" | "FILE#",
): Promise<z.output<Schema>[]> => {
  const { PK: partition } = keys.nomination(id);
  const rows = await table.all(Row, { partition, prefix: "EVENT#", through: "FILE#" });
  return rows.filter(({ SK }) => SK.startsWith(kind)).map((row) => rowAs(schema, row));
};

/** Nominations with their events, files, stages and dossier versions in one item collection each. */
export const dynamoNominations = (table: WorkTable): Nominations => ({
  find: (id) => table.get(Nomination, keys.nomination(id)),
  findMany: (ids) => table.getMany(Nomination, ids.map(keys.nomination)),

  save: async (change) => {
    const {
      before,
      after,
      listedIn,
      events,
      stage,
      files = [],
      dossier,
      objections = [],
      mails = [],
    } = change;
    const left = leftBehind(
      {
        nomination: after,
        files,
        stages: stage ? [stage] : [],
        dossiers: dossier ? [dossier] : [],
      },
      digest,
    );
    const told = events.map((event, at) => (at === events.length - 1 ? { ...event, left } : event));
    const chained = linked(after, told, digest);
    const saved: Nomination = {
      ...after,
      version: (before?.version ?? 0) + 1,
      eventCount: after.eventCount + chained.length,
      chainHead: chained.at(-1)?.hash ?? after.chainHead,
    };
    await table.write([
      {
        put: { ...keys.nomination(saved.id), ...listing(saved), ...saved },
        when: before ? { version: before.version } : "absent",
      },
      ...nominatedWrite(before, saved),
      ...publishedWrite(before, saved),
      ...objections.map(objectionWrite),
      ...(listedIn ? [movedOn(listedIn)] : []),
      ...chained.map((event): Write => ({
        put: { ...keys.event(event.nominationId, event.number), ...changeListing(event), ...event },
        when: "absent",
      })),
      ...(chained.length > 0
        ? [
            moved({
              kind: "nomination",
              id: saved.id,
              count: saved.eventCount,
              head: saved.chainHead,
            }),
          ]
        : []),
      ...(stage ? [stageWrite(stage), ...stageSumWrites(saved, stage)] : []),
      ...files.map((file): Write => ({
        put: { ...keys.file(file.nominationId, file.id), ...file },
      })),
      ...(dossier
        ? [
            {
              put: { ...keys.dossier(dossier.nominationId, dossier.number), ...dossier },
              when: "absent",
            } satisfies Write,
          ]
        : []),
      ...mailWrites(mails, after.updatedAt),
    ]);
    return saved;
  },

  stage: (id, visit) => table.get(StageRecord, keys.stage(id, visit)),
  stagesOf: (nominations) =>
    table.getMany(
      StageRecord,
      nominations.map(({ id, visit }) => keys.stage(id, visit)),
    ),
  events: (id) => told(table, NominationEvent, id, "EVENT#"),
  files: async (id) => {
    const files = await told(table, DossierFile, id, "FILE#");
    return files.sort((one, two) => (one.receivedAt < two.receivedAt ? -1 : 1));
  },
  dossier: (id, version) => table.get(DossierVersion, keys.dossier(id, version)),

  ...publicWord(table),

  ofOwner: ofOwner(table),
  begunBy: begunBy(table),
  heldBy: (seat, cursor, votes) =>
    table.query(Nomination, {
      index: "byHolder",
      partition: lists.holderOfSeat(seat, votes),
      limit: pageSize,
      cursor,
    }),
  writtenBy: async (personId) => {
    const partition = lists.holderOfWriting(personId);
    return (await table.query(Nomination, { index: "byHolder", partition, limit: pageSize })).items;
  },
  inStage: (seasonId, stage, { clusterId, ...part } = {}) =>
    table.query(ListedNomination, {
      index: "byQueue",
      partition: lists.queueOfStage(seasonId, stage, clusterId),
      only: listedAttributes(),
      ...part,
    }),
  ...openNominations(table),
});
