import type { Id, Instant } from "../../../schemas/primitives.ts";
import type {
  MissedDrafts,
  Stall,
  WaitingCount,
  WaitingTotals,
} from "../../../schemas/nominations/stage.ts";
import type { Lagging, Page } from "../paging.ts";
import type { Escalation } from "../../../schemas/work/escalation.ts";

/**
 * Stores which open nominations are stalled, and why. The sweep precomputes this so that pages read
 * only what they show.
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
  /** Replaces the list of escalations. */
  readonly saveEscalations: (escalations: readonly Escalation[]) => Promise<void>;
  /** Uses the query that also serves the open objections. */
  readonly listEscalations: () => Lagging<Escalation[]>;
};

/** Stores the sweep's counts of open nominations, grouped by what they wait for and since when. */
export type WaitingCountStore = {
  /** Returns the counts of the last completed sweep, and when they were taken. */
  readonly getLatest: () => Promise<{
    readonly at: Instant | undefined;
    readonly waiting: WaitingCount[];
  }>;
  /** One row, so that it joins a batch read. Undefined before the first sweep. */
  readonly getTotals: () => Promise<WaitingTotals | undefined>;
  /** Returns the partial counts of the sweep in progress. */
  readonly getPartial: () => Promise<WaitingCount[]>;
  readonly save: (
    sweep: "whole" | "begun",
    at: Instant,
    waiting: readonly WaitingCount[],
  ) => Promise<void>;
};
