import type { OwnAllianceStore } from "#functions/ports/operation.ts";
import type { Clock } from "#functions/ports/system.ts";
import type { TaskSources } from "#functions/ports/work/task-sources.ts";
import { Link } from "#schemas/auth/link.ts";
import { nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { ListedNomination, listedNominationAttributes, Nomination } from "#schemas/nominations/nomination.ts";
import { StageRecord } from "#schemas/nominations/stage.ts";
import { CampaignYear } from "#schemas/registry/pledge.ts";
import { OperationStatus } from "#schemas/runtime/operation.ts";
import { deskSeat, signingSeat } from "#schemas/work/obligation.ts";
import { dynamoEarlierAwards } from "../awards/dynamo-earlier-awards.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { listAwaitedAnswers } from "../nominations/dynamo-submissions.ts";
import { listQuestionedIds } from "../nominations/open-questions.ts";
import { entryKeys } from "../registry/entry-keys.ts";
import { dynamoSeatChanges } from "../seats/dynamo-seat-changes.ts";
import type { IndexQuery } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";
import { listObjectionPage } from "./desk-alerts.ts";
import { dynamoStalls } from "./dynamo-stalls.ts";
import { listAnsweredIds, listInterruptedIds } from "./province-lists.ts";
import { decisionPrefix, passedOnPrefix, taskPartitions } from "./task-keys.ts";

const unexpiredLinks = (email: string, now: string): IndexQuery => ({
  index: "byHolder",
  partition: taskPartitions.links(email),
  prefix: now,
  throughPrefix: "9",
  newestFirst: true,
});

const isUnrevoked = (link: Link): boolean => link.void === undefined;

export function dynamoTaskSources(table: WorkTable, clock: Clock, ownAlliance: OwnAllianceStore): TaskSources {
  const IdRow = Nomination.pick({ id: true });
  const unsubmittedOf = (allianceId: string) =>
    ({ index: "byPlace", partition: indexPartitions.placeOfUnsubmitted(allianceId) }) as const;
  const AnswerRow = StageRecord.pick({ nominationId: true });
  return {
    listLinksSentTo: async (email, now) =>
      (await table.queryAllLagging(Link, unexpiredLinks(email, now))).filter(isUnrevoked),
    listAllLinksSentTo: async (email, now) =>
      (await table.queryTracked(Link, unexpiredLinks(email, now))).filter(isUnrevoked),
    listQueue: (seat, votes, limit) =>
      table.queryAllLagging(
        ListedNomination,
        {
          index: "byHolder",
          partition: indexPartitions.holderOfSeat(seat, votes),
          projection: listedNominationAttributes(),
        },
        limit,
      ),
    listPassedOnVotes: (leader, limit) =>
      table.queryAllLagging(
        ListedNomination,
        {
          index: "byHolder",
          partition: indexPartitions.holderOfSeat(deskSeat, true),
          prefix: passedOnPrefix(leader),
          projection: listedNominationAttributes(),
        },
        limit,
      ),
    listAtDecision: (count, limit) =>
      table.queryAllLagging(
        ListedNomination,
        {
          index: "byHolder",
          partition: indexPartitions.holderOfSeat(signingSeat),
          prefix: decisionPrefix(count),
          projection: listedNominationAttributes(),
        },
        limit,
      ),
    listOwnDrafts: (ownerId, limit) => {
      const query = { partition: taskPartitions.ownDrafts(ownerId), newestFirst: true };
      return table.queryAllLagging(Nomination, { index: "byHolder", ...query }, limit);
    },
    listReturnedToOffice: (allianceId, limit) =>
      table.queryAllLagging(
        ListedNomination,
        {
          index: "byQueue",
          partition: indexPartitions.queueOfReturnedToOffices(),
          ...(allianceId !== undefined && { prefix: `${allianceId}#` }),
          projection: listedNominationAttributes(),
        },
        limit,
      ),
    listAppraisedIds: async (allianceId, limit) => {
      const partition = taskPartitions.appraisals(allianceId);
      const query = { partition, newestFirst: true, projection: ["nominationId"] };
      const rows = await table.queryAllLagging(AnswerRow, { index: "byHolder", ...query }, limit);
      return rows.map(({ nominationId }) => nominationId);
    },
    listAnsweredIds: (allianceIds, cursor) => listAnsweredIds(table, allianceIds, cursor),
    listInterruptedIds: (counts) => listInterruptedIds(table, counts),
    listUnsubmittedIds: async (allianceId, limit) => {
      const query = { ...unsubmittedOf(allianceId), projection: ["id"] };
      return (await table.queryAllLagging(IdRow, query, limit)).map(({ id }) => id);
    },
    countUnsubmitted: (allianceId, limit) =>
      table.countLagging({
        ...unsubmittedOf(allianceId),
        limit,
        where: [{ attribute: "award", anyOf: nationalAwardCodes }],
      }),
    listAwaitedAnswers: (allianceId) => listAwaitedAnswers(table, allianceId),
    listQuestionedIds: (ownerId) => listQuestionedIds(table, ownerId),
    findOperationStatus: () => table.get(OperationStatus, keys.operation()),
    findOwnAlliance: ownAlliance.load,
    findCampaignYearById: (id) => table.get(CampaignYear, keys.campaignYear(id)),
    findProposal: dynamoSeatChanges(table).find,
    listPendingProposals: dynamoSeatChanges(table).listPending,
    findEarlierAward: (unitId, id) => table.get(EarlierAward, entryKeys.earlierAward(unitId, id)),
    findEarlierAwardById: dynamoEarlierAwards(table, clock).find,
    listWaitingAwards: dynamoEarlierAwards(table, clock).listWaitingIn,
    listStalls: dynamoStalls(table).listBySeverity,
    listOpenObjections: (cursor) => listObjectionPage(table, cursor),
    listMissedDrafts: dynamoStalls(table).listMissedDrafts,
    listEscalations: dynamoStalls(table).listEscalations,
  };
}
