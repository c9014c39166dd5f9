import type { Id, Instant } from "../../schemas/primitives.ts";
import type { Stall, Waiting } from "../../schemas/stage.ts";
import type { Page } from "./paging.ts";

/** Open nominations that do not move, and why: found by the sweep, so that a page reads what it shows. */
export type Stalls = {
  /** So many of them, the worst first. */
  readonly worst: (most: number, cursor?: string) => Promise<Page<Stall>>;
  /** Those of some nominations. */
  readonly of: (nominationIds: readonly Id[]) => Promise<Stall[]>;
  readonly all: () => Promise<Stall[]>;
  /** Keeps why nominations do not move, or, without a reason, that they do. */
  readonly note: (
    found: readonly { readonly nominationId: Id; readonly stall: Stall | undefined }[],
  ) => Promise<void>;
};

/** How many open nominations wait for whom and since when, counted by the sweep. */
export type Standings = {
  /** Those that were counted when all were last looked at. */
  readonly waiting: () => Promise<{
    readonly at: Instant | undefined;
    readonly waiting: Waiting[];
  }>;
  /** Those that were counted since a look began that has not come to its end. */
  readonly begun: () => Promise<Waiting[]>;
  readonly keep: (
    look: "whole" | "begun",
    at: Instant,
    waiting: readonly Waiting[],
  ) => Promise<void>;
};
