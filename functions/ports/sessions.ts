import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Session, SessionHead } from "../../schemas/session.ts";
import type { Page } from "./paging.ts";

/** What a session is opened from, as it was read. */
export type SeenList = {
  /** How many sessions its body had opened in the season. */
  readonly openings: number;
  readonly nominations: readonly Pick<Nomination, "id" | "version">[];
};

export type Sessions = {
  readonly find: (id: Id) => Promise<Session | undefined>;
  /** Writes when the stored version is still the given one (0: new); throws `StaleWrite`. */
  readonly save: (session: Session) => Promise<Session>;
  /**
   * Writes a new session while what it is made from still stands; throws `StaleWrite` when its body has
   * opened another one since, or one of its nominees has changed.
   */
  readonly open: (session: Session, seen: SeenList) => Promise<Session>;
  /** Those that are needed of all sessions of a body in a season, one of this very moment included. */
  readonly ofBody: (
    of: Pick<SessionHead, "seasonId" | "body" | "clusterId">,
    needed: (head: SessionHead) => boolean,
  ) => Promise<{ readonly sessions: Session[]; readonly openings: number }>;
  /** Those of several bodies whose nominees still wait for what they decide, without their lists. */
  readonly headsUnderWay: (
    of: readonly Pick<SessionHead, "seasonId" | "body" | "clusterId">[],
  ) => Promise<SessionHead[]>;
  /** Newest first. */
  readonly ofSeason: (seasonId: string) => Promise<SessionHead[]>;
  /** So many of them, from where the part before ended. */
  readonly ofSeasonFrom: (
    seasonId: string,
    most: number,
    cursor?: string,
  ) => Promise<Page<SessionHead>>;
  /** Sessions whose workflow still runs, by closing time: all, or the first. */
  readonly unfinished: (most?: number) => Promise<SessionHead[]>;
};
