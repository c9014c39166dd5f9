import { type Link, linkedTaskKinds } from "#schemas/auth/link.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount, StageRecord } from "#schemas/nominations/stage.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { isCountBlocked, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { indexPartitions } from "../index-partitions.ts";
import { sha256Hex } from "../keys.ts";

/** The partitions of the `byHolder` index in which a home page finds its tasks. */
export const taskPartitions = {
  /** The drafts that a unit is writing itself. */
  ownDrafts: (ownerId: string) => `DRAFTS#${ownerId}`,
  /** The links for tasks that were emailed to an address, by expiry. */
  links: (email: string) => `LINKS-TO#${sha256Hex(email.toLowerCase())}`,
  /** The stages that a province's reviewers have answered. */
  appraisals: (allianceId: string) => `APPRAISED#${allianceId}`,
};

/** Returns the index partition of a draft: that of its assisting writer, or else of its own unit. */
export const draftPartition = ({ writing, ownerId }: Nomination): string =>
  writing ? indexPartitions.holderOfDrafts(writing.personId) : taskPartitions.ownDrafts(ownerId);

/** Starts the sort key of a leader's votes in the desk's queue. It sorts before any date. */
export const passedOnPrefix = ({ organisationId }: Seat): string => `0#${organisationId}#`;

/**
 * Starts the sort key of the unblocked nominations that one counter has at the decision's stage. The day comes first,
 * because the board lists this queue by deadline.
 */
export const decisionPrefix = ({ due = "9999", decisionId = "none", seasonId }: OpenCount): string =>
  `${due}#${decisionId}#${seasonId}#`;

/** Sorts a seat's queue by due date, after the votes that have passed to it. */
export function buildQueueSortKey(nomination: Nomination, holder: Seat): string {
  const { id, due = "9999", wait } = nomination;
  const count = toOpenCount(nomination);
  if (count?.awaited === "decision" && !isCountBlocked(count)) return decisionPrefix(count) + id;

  return `${holder.role === "cluster-voter" && wait?.passedOn ? passedOnPrefix(holder) : ""}${due}#${id}`;
}

/** Starts the sort key of a blocked nomination in its stage's queue. It sorts after any date. */
export const blockedPrefix = "BLOCKED#";

/**
 * Marks a nomination whose stage record need not be read to offer it as the next review. Any later save drops the mark,
 * unless it also writes the stage.
 */
export const buildOpenReviewMark = ({ visit }: Nomination, stage: StageRecord | undefined) =>
  stage?.visit === visit && stage.kind === "review" && !stage.answer && !stage.recused?.length && { isOpenToAll: true };

/** Indexes a link that stands for a task under its address. */
export const buildRecipientKeys = ({ purpose, email, expires, hash }: Link) =>
  linkedTaskKinds.some((kind) => kind === purpose) && {
    holderPK: taskPartitions.links(email),
    holderSK: `${expires}#${hash}`,
  };

/** Indexes a stage that a reviewer has answered under the province. */
export const buildAppraisalKeys = (stage: StageRecord) =>
  stage.holder.role === "reviewer" &&
  stage.answeredBy?.kind === "person" && {
    holderPK: taskPartitions.appraisals(stage.holder.organisationId),
    holderSK: `${stage.answeredAt ?? stage.openedAt}#${stage.nominationId}`,
  };
