import type { Link } from "#schemas/auth/link.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Objection } from "#schemas/nominations/objection.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";
import type { OperationStatus } from "#schemas/runtime/operation.ts";
import type { AwaitedAnswer } from "#schemas/submissions/submission-answer.ts";
import type { Lagging, Page } from "../paging.ts";
import type { EarlierAwardStore } from "../registry/earlier-awards.ts";
import type { SeatChangeStore } from "../registry/seat-changes.ts";
import type { StallStore } from "./desk.ts";

/** The reads, across subjects, from which a person's list of tasks is built. */
export type TaskSources = {
  /**
   * Lists the unexpired, unrevoked links for tasks that were emailed to an address. Their signatures are not checked,
   * so they only say where to look; `LinkStore.listUnrevoked` checks them.
   */
  readonly listLinksSentTo: (email: string, now: Instant) => Lagging<Link[]>;
  /** `listLinksSentTo` without lag. Not for a page. */
  readonly listAllLinksSentTo: (email: string, now: Instant) => Promise<Link[]>;
  /** Lists the first nominations that wait for a seat, by due date and without their texts. */
  readonly listQueue: (seat: Seat, votes: boolean, limit: number) => Lagging<ListedNomination[]>;
  /** Lists a cluster leader's first votes that have passed to the desk's queue. */
  readonly listPassedOnVotes: (leader: Seat, limit: number) => Lagging<ListedNomination[]>;
  /** Lists unblocked nominations at the decision's stage that have a counter's season, decision and due date. */
  readonly listAtDecision: (count: OpenCount, limit: number) => Lagging<ListedNomination[]>;
  /** Lists the newest drafts that a unit is writing itself. */
  readonly listOwnDrafts: (ownerId: string, limit: number) => Lagging<Nomination[]>;
  /** Lists the returned dossiers that one province's office wrote, or else every province's. */
  readonly listReturnedToOffice: (allianceId: string | undefined, limit: number) => Lagging<ListedNomination[]>;
  /** Lists the nominations that a province's reviewers answered most recently. */
  readonly listAppraisedIds: (allianceId: string, limit: number) => Lagging<Id[]>;
  /** Pages through all that these alliances answered. A nomination is listed once, at its latest answer. */
  readonly listAnsweredIds: (allianceIds: readonly string[], cursor?: string) => Lagging<Page<Id>>;
  /** Finds the nominations behind counters of blocked or returned ones. It can miss some in a very long queue. */
  readonly listInterruptedIds: (counts: readonly OpenCount[]) => Lagging<Id[]>;
  /** Lists the oldest appraised nominations that lack their province's submission. */
  readonly listUnsubmittedIds: (allianceId: string, limit: number) => Lagging<Id[]>;
  /** Counts those of them that are for a national award. Undefined if more than `limit` lack a submission. */
  readonly countUnsubmitted: (allianceId: string, limit: number) => Lagging<number | undefined>;
  /** Lists the latest proposals of an alliance that have unanswered entries, and its unsigned lists. */
  readonly listAwaitedAnswers: (allianceId: string) => Lagging<AwaitedAnswer[]>;
  readonly findOperationStatus: () => Promise<OperationStatus | undefined>;
  readonly findOwnAlliance: () => Promise<OwnAlliance | undefined>;
  readonly findCampaignYearById: (id: string) => Promise<CampaignYear | undefined>;
  readonly findProposal: SeatChangeStore["find"];
  readonly listPendingProposals: SeatChangeStore["listPending"];
  readonly findEarlierAward: (unitId: string, id: Id) => Promise<EarlierAward | undefined>;
  readonly findEarlierAwardById: EarlierAwardStore["find"];
  readonly listWaitingAwards: EarlierAwardStore["listWaitingIn"];
  readonly listStalls: StallStore["listBySeverity"];
  /** Lists a unit's nominations that have an unanswered question or request. */
  readonly listQuestionedIds: (ownerId: string) => Promise<Id[]>;
  /** Lists one page of the unanswered objections, oldest first. */
  readonly listOpenObjections: (cursor?: string) => Lagging<Page<Objection>>;
  readonly listMissedDrafts: StallStore["listMissedDrafts"];
  readonly listEscalations: StallStore["listEscalations"];
};
