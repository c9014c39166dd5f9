import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { MissedDrafts, Stall } from "#schemas/nominations/stage.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { AwaitedApproval } from "#schemas/work/awaited-approval.ts";
import type { Escalation } from "#schemas/work/escalation.ts";
import type { BatchPosition, Lagging, Page } from "../paging.ts";

export type EscalationsChange = (stored: readonly Escalation[]) => readonly Escalation[];

/**
 * Stores which open nominations are stalled, and why. The sweep precomputes this so that pages read only what they
 * show.
 */
export type StallStore = {
  /** Lists one page of stalls, most severe first. */
  readonly listBySeverity: (limit: number, cursor?: string) => Lagging<Page<Stall>>;
  /** Loads the stalls of the given nominations. Nominations that are not stalled are omitted. */
  readonly findMany: (nominationIds: readonly Id[]) => Promise<Stall[]>;
  readonly listAll: () => Lagging<Stall[]>;
  /** Saves the stall of each nomination, or clears it where `stall` is undefined. */
  readonly saveMany: (
    updates: readonly { readonly nominationId: Id; readonly stall: Stall | undefined }[],
  ) => Promise<void>;
  /** Replaces a season's list of finished drafts that missed it. */
  readonly saveMissedDrafts: (missed: MissedDrafts) => Promise<void>;
  /** Lists those of all seasons, from the query that also serves the open objections. */
  readonly listMissedDrafts: () => Lagging<MissedDrafts[]>;
  /** Replaces the list of escalations. It calls `change` again if somebody else has written meanwhile. */
  readonly updateEscalations: (change: EscalationsChange) => Promise<void>;
  /** Uses the query that also serves the open objections. */
  readonly listEscalations: () => Lagging<Escalation[]>;
  /** Replaces the list of awaited approvals. */
  readonly saveAwaitedApprovals: (approvals: readonly AwaitedApproval[]) => Promise<void>;
  /** Reads one row by its key. */
  readonly listAwaitedApprovals: () => Promise<AwaitedApproval[]>;
};

/** The sweep's upkeep of the counters that `NominationStore.countOpen` reads. */
export type WaitingCountStore = {
  /** Returns when a sweep last reached the end of the open nominations. */
  readonly getLastSweepTime: () => Promise<Instant | undefined>;
  readonly beginRecount: (now: Instant) => Promise<{
    readonly add: (batch: readonly Nomination[], position: BatchPosition) => void;
    /**
     * Removes the counters that are zero. If one run saw every nomination, it also corrects what an earlier release,
     * which keeps no counters, wrote during a deployment, and returns those alliances.
     */
    readonly finish: (now: Instant) => Promise<string[]>;
  }>;
};
