import type { Link } from "../../schemas/link.ts";
import type { ListedNomination, Nomination } from "../../schemas/nomination.ts";
import type { Id, Instant } from "../../schemas/primitives.ts";
import type { Seat } from "../../schemas/registry.ts";
import type { Session, SessionSummary } from "../../schemas/session.ts";
import type { DecisionStore } from "./decisions.ts";
import type { StallStore } from "./desk.ts";
import type { EarlierAwardStore } from "./earlier-awards.ts";
import type { SeatChangeStore } from "./seat-changes.ts";

/** The reads, across subjects, from which a person's list of tasks is built. */
export type TaskSources = {
  /**
   * Lists the unexpired, unrevoked links for tasks that were emailed to an address. Their signatures
   * are not checked, so they only say where to look; `LinkStore.listUnrevoked` checks them.
   */
  readonly listLinksSentTo: (email: string, now: Instant) => Promise<Link[]>;
  /** Lists the first nominations that wait for a seat, by due date and without their texts. */
  readonly listQueue: (seat: Seat, votes: boolean) => Promise<ListedNomination[]>;
  /** Lists a cluster leader's first votes that have passed to the desk's queue. */
  readonly listPassedOnVotes: (leader: Seat) => Promise<ListedNomination[]>;
  /** Lists the newest drafts that a unit is writing itself. */
  readonly listOwnDrafts: (ownerId: string) => Promise<Nomination[]>;
  /** Lists the nominations that a province's reviewers answered most recently. */
  readonly listAppraisedIds: (allianceId: string) => Promise<Id[]>;
  /** Finds a session without its lists of voters and nominees. */
  readonly findSessionHead: (
    id: Id,
  ) => Promise<(SessionSummary & Pick<Session, "chairDecision" | "chairWait">) | undefined>;
  readonly findProposal: SeatChangeStore["find"];
  readonly listEarlierAwards: EarlierAwardStore["listByState"];
  readonly listStalls: StallStore["listBySeverity"];
  readonly listMissedDrafts: StallStore["listMissedDrafts"];
  readonly listUnfinishedDecisions: DecisionStore["listUnfinished"];
};
