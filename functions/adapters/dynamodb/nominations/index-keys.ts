import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { awaitedSeat } from "#schemas/rules/open-counts.rules.ts";
import { awaitsDispatch, isOfficeDossier, isProvincial } from "#schemas/rules/provincial.rules.ts";
import { awaitsVote } from "#schemas/rules/registry/cluster.rules.ts";
import { blockedPrefix, buildQueueSortKey, draftPartition } from "../desk/task-keys.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildDueSortKey } from "./open-nominations.ts";

/**
 * Builds a nomination's index keys: always by owner, and by holder, stage queue and due date while it is open. One that
 * awaits its submission is queued with its holder's votes, not the reviews.
 */
export const buildIndexKeys = (nomination: Nomination) => ({
  placePK: indexPartitions.placeOfOwner(nomination.ownerId),
  placeSK: `${nomination.createdAt}#${nomination.id}`,
  ...(nomination.state !== "closed" &&
    nomination.holder && {
      holderPK: indexPartitions.holderOfSeat(
        getQueueSeat(nomination, nomination.holder),
        awaitsVote(nomination) || awaitsDispatch(nomination),
      ),
      holderSK: buildQueueSortKey(nomination, nomination.holder),
      duePK: isProvincial(nomination)
        ? indexPartitions.dueOf("PROVINCIAL-NOMINATIONS")
        : indexPartitions.dueOfNomination(nomination.id),
      dueSK: buildDueSortKey(nomination),
    }),
  ...(nomination.state === "draft" && {
    holderPK: draftPartition(nomination),
    holderSK: `${nomination.createdAt}#${nomination.id}`,
  }),
  ...((nomination.state === "in-stage" || nomination.state === "draft") && {
    queuePK: getQueuePartition(nomination),
    queueSK: `${isBlocked(nomination) ? blockedPrefix : ""}${nomination.since}#${nomination.id}`,
  }),
  ...(nomination.state === "returned" &&
    !isProvincial(nomination) && {
      queuePK: indexPartitions.queueOfReturned(),
      queueSK: buildDueSortKey(nomination),
    }),
  ...(nomination.state === "returned" &&
    isOfficeDossier(nomination) && {
      queuePK: indexPartitions.queueOfReturnedToOffices(),
      queueSK: `${nomination.allianceId}#${buildDueSortKey(nomination)}`,
    }),
});

/** A score's correction is queued with the province's reviewers, whose home pages would otherwise miss it. */
function getQueueSeat(nomination: Nomination, holder: Seat): Seat {
  const { proposedScore, allianceId } = nomination;
  return proposedScore ? { role: "reviewer", organisationId: allianceId } : awaitedSeat(nomination, holder);
}

function getQueuePartition({ seasonId, state, route, current, clusterId }: Nomination): string {
  const stage = state === "draft" ? state : (route[current]?.name ?? "draft");
  return indexPartitions.queueOfStage(seasonId, stage, stage === "cluster-vote" ? clusterId : undefined);
}
