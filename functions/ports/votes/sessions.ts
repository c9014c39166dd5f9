import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session, SessionHead, SessionSummary } from "#schemas/votes/session.ts";
import type { SignedMinutes } from "#schemas/votes/signed-minutes.ts";
import type { SummaryWithCancellation } from "#schemas/votes/summary-with-cancellation.ts";
import type { FollowUpKind } from "#schemas/work/follow-up.ts";
import type { Lagging, Page } from "../paging.ts";

/** The seasons of a year in which a cluster or bloc has opened a vote or sent a meeting's result. */
export type ClusterYear = {
  readonly clusterId: string;
  readonly year: number;
  readonly seasonIds: readonly string[];
  /** Rises with each opening, so that two seasons cannot offer the same places at once. */
  readonly version: number;
};

/** What a voting body had opened when its free places were counted. */
export type Openings = {
  /** Rises with each session, meeting and score correction of the voting body in the season. */
  readonly openings: number;
  readonly clusterYear?: ClusterYear | undefined;
};

/** The state that a new session is based on, as it was read. Used as an optimistic lock when opening the session. */
type SessionOpeningSnapshot = Openings & {
  readonly nominations: readonly Pick<Nomination, "id" | "version">[];
};

export type SessionStore = {
  readonly find: (id: Id) => Promise<Session | undefined>;
  readonly findHead: (id: Id) => Promise<SessionHead | undefined>;
  /** Saves a session with an optimistic lock on its version, and queues emails with it. Throws `StaleWrite` on a conflict. */
  readonly save: (
    session: Session,
    outbox?: { readonly mails: readonly Mail[]; readonly at: Instant; readonly followUp?: FollowUpKind | undefined },
  ) => Promise<Session>;
  /**
   * Creates a session if the snapshot is still current. Throws `StaleWrite` if the voting body has opened another
   * session since, or a nomination has changed.
   */
  readonly create: (session: Session, snapshot: SessionOpeningSnapshot) => Promise<Session>;
  /**
   * Lists a voting body's sessions in a season that match the predicate. Strongly consistent: includes a session that
   * was just opened.
   */
  readonly listByBody: (
    scope: Pick<SessionSummary, "seasonId" | "body" | "clusterId">,
    predicate: (head: SessionSummary) => boolean,
  ) => Promise<{
    readonly sessions: Session[];
    /** All of the body's sessions in the season, whatever the predicate. */
    readonly summaries: readonly SummaryWithCancellation[];
    /** A bloc's meeting records, except drafts. */
    readonly meetings: BlocMeeting[];
    readonly openings: number;
  }>;
  /** Strongly consistent. Version 0 if the cluster has opened nothing in that year. */
  readonly findClusterYear: (clusterId: string, year: number) => Promise<ClusterYear>;
  readonly findMeeting: (id: Id) => Promise<BlocMeeting | undefined>;
  readonly listMeetings: (seasonId: string) => Promise<BlocMeeting[]>;
  /** Lists every upload of a meeting's or session's minutes, also refused and removed ones, oldest first. */
  readonly listMeetingFiles: (id: Id) => Promise<DossierFile[]>;
  readonly findSignedMinutes: (sessionId: Id) => Promise<SignedMinutes>;
  /** Saves the count with the changed files. Throws `StaleWrite` on a conflict. */
  readonly saveSignedMinutes: (minutes: SignedMinutes, files: readonly DossierFile[]) => Promise<void>;
  /**
   * Saves a meeting record and any changed files. With `opened` it counts as an opening of its bloc, so that no session
   * starts at the same moment. With `actedAt` it writes a follow-up. Throws `StaleWrite` on a conflict.
   */
  readonly saveMeeting: (
    meeting: BlocMeeting,
    related?: { readonly files?: readonly DossierFile[]; readonly opened?: Openings; readonly actedAt?: Instant },
  ) => Promise<BlocMeeting>;
  /** Lists summaries of the given bodies' sessions whose nominees still await the outcome. */
  readonly listInProgress: (
    scope: readonly Pick<SessionSummary, "seasonId" | "body" | "clusterId">[],
  ) => Promise<SessionSummary[]>;
  /** Lists the nominations whose score's correction the given blocs wait for. It may name one that has ended since. */
  readonly listAwaitingScoreIds: (
    scope: readonly Pick<SessionSummary, "seasonId" | "body" | "clusterId">[],
  ) => Promise<string[]>;
  /** Lists summaries of all sessions of a season, newest first. */
  readonly listBySeason: (seasonId: string) => Promise<SessionSummary[]>;
  /** Lists one page of summaries of a season's sessions, newest first. */
  readonly listPageBySeason: (seasonId: string, limit: number, cursor?: string) => Lagging<Page<SessionSummary>>;
  /** Lists sessions whose workflow is still running, by closing time: the national ones, then the blocs'. */
  readonly listUnfinished: (only?: "national") => Promise<SessionSummary[]>;
  /** Lists the first national ones. */
  readonly listUnfinishedPage: (limit: number) => Lagging<Page<SessionSummary>>;
};
