import type {
  BallotBox,
  CastFor,
  Mandate,
  SealedBallot,
  StampedBallot,
  Succession,
  VoterMarker,
} from "../../schemas/ballots/ballot-box.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Id, Instant } from "../../schemas/primitives.ts";
import type { Ballot, RoundKey } from "../../schemas/session.ts";
import type {
  AgreedBallot,
  PaperReading,
  WrittenOpinion,
} from "../../schemas/ballots/written-opinion.ts";

/** What became of an attempt to cast. */
export type CastOutcome =
  | { readonly outcome: "cast"; readonly cast: number; readonly members: number }
  | { readonly outcome: "already-cast" }
  | { readonly outcome: "closed" }
  /** The member has named a deputy, who alone may vote as long as that stands. */
  | { readonly outcome: "deputed" }
  /** Whoever came is no longer, or never was, the member's deputy. */
  | { readonly outcome: "mandate-ended" }
  /** The member's seat has another voter now. */
  | { readonly outcome: "seat-passed" };

/** The ballot boxes: their own table, their own grants. */
export type BallotBoxes = {
  readonly open: (box: BallotBox) => Promise<void>;
  readonly find: (sessionId: Id, round: number) => Promise<BallotBox | undefined>;
  /** Whether this voter has a marker; never when it was made. */
  readonly hasVoted: (sessionId: Id, round: number, personId: string) => Promise<boolean>;
  /**
   * Marker, sealed ballot, count, closing time and who may act in one transaction. A ballot that lies in the box
   * already, because an earlier attempt went unheard, was cast. What is written for a member goes in
   * when the box is closed, and only then.
   */
  readonly cast: (
    ballot: StampedBallot,
    personId: string,
    now: Instant,
    how?: CastFor,
    mails?: readonly Mail[],
  ) => Promise<CastOutcome>;
  /** The marker of a voter; undefined before the vote. */
  readonly marker: (
    sessionId: Id,
    round: number,
    personId: string,
  ) => Promise<VoterMarker | undefined>;
  /** Whether a ballot of this id lies in the box. */
  readonly holds: (sessionId: Id, round: number, id: string) => Promise<boolean>;
  /**
   * Closes the box and answers with it. One that was cancelled stays so; one whose closing was moved
   * stays open until then, or until it is full.
   */
  readonly close: (sessionId: Id, round: number, now: Instant) => Promise<BallotBox>;
  /**
   * Moves the closing of a box that takes ballots at a moment, or, without one, of a box that nobody has
   * closed yet; answers whether it did.
   */
  readonly moveClosing: (
    sessionId: Id,
    round: number,
    to: Instant,
    now?: Instant,
  ) => Promise<boolean>;
  /**
   * Ends a box without a count and answers with it, as it then is; one that was closed stays so, and where
   * `empty` is asked for, one in which a ballot lies.
   */
  readonly cancel: (sessionId: Id, round: number, empty?: boolean) => Promise<BallotBox>;
  /** Sealed ballots in the order of their ids. Only after closing. */
  readonly sealed: (sessionId: Id, round: number) => Promise<SealedBallot[]>;
  /** Every marker with how its ballot came in, by person. */
  readonly tookPart: (sessionId: Id, round: number) => Promise<VoterMarker[]>;
  /** What was typed in for a member, whether or not the member has voted. */
  readonly opinion: (
    sessionId: Id,
    round: number,
    personId: string,
  ) => Promise<WrittenOpinion | undefined>;
  /** All of them; only the count and the proof may list a box. */
  readonly opinions: (sessionId: Id, round: number) => Promise<WrittenOpinion[]>;
  /** Writes when the stored version is still the given one (0: new) and the box takes ballots. */
  readonly keepOpinion: (
    opinion: WrittenOpinion,
    now: Instant,
    mails?: readonly Mail[],
  ) => Promise<"kept" | "changed" | "closed">;
};

/**
 * Who has voted in a round, kept where nothing can be taken away: a ballot that leaves its box together with
 * its marker is missed. It tells no more than the mail that brings the receipt.
 */
export type CastSeals = {
  readonly add: (sessionId: Id, round: number, personId: string, at: Instant) => Promise<void>;
  /** Persons, by every seal that casting has made; only for the proof. */
  readonly all: (sessionId: Id, round: number) => Promise<readonly string[]>;
};

/** What became of a change to who answers for a seat. */
export type SeatingOutcome =
  | "done"
  /** This member has a deputy already, or none to take back. */
  | "stands"
  /** The deputy votes for another member. */
  | "taken"
  /** The box takes no ballots any more, or who votes for whom has changed since it was read. */
  | "changed"
  | "already-cast"
  | "closed";

/**
 * Who answers for a member's seat in a round, where it is not the member: a deputy, or whoever took
 * the seat over. Kept beside the markers that both compete with. `seen` is the box's seating as it
 * was before a change was judged: only while it is still the same, nobody has voted for the seat and
 * the box is open, the change is made.
 */
export type Seating = {
  /** The deputy of a member. */
  readonly deputy: (sessionId: Id, round: number, memberId: string) => Promise<Mandate | undefined>;
  /** Who took over from a member. */
  readonly successor: (
    sessionId: Id,
    round: number,
    memberId: string,
  ) => Promise<Succession | undefined>;
  /** Everybody who answers for another's seat; only the count and the proof may list a box. */
  readonly all: (
    sessionId: Id,
    round: number,
  ) => Promise<{ readonly mandates: Mandate[]; readonly successions: Succession[] }>;
  /** Names a deputy, who must be nobody else's. */
  readonly name: (
    mandate: Mandate,
    now: Instant,
    seen: number,
    mails?: readonly Mail[],
  ) => Promise<SeatingOutcome>;
  /** Takes a naming back. */
  readonly takeBack: (
    mandate: Mandate,
    now: Instant,
    mails?: readonly Mail[],
  ) => Promise<SeatingOutcome>;
  /** Gives a seat its next voter, and ends the deputy of whoever held it. */
  readonly passOn: (succession: Succession, now: Instant, seen: number) => Promise<SeatingOutcome>;
};

/** Makes envelopes that only the count can open. Needs no other service, so casting is quick. */
export type BallotSealer = {
  /** An envelope whose size depends on the number of candidates alone. */
  readonly seal: (ballot: Ballot, publicKey: string, candidates: number) => string;
  /** The receipt of a ballot that is cast by a link: whoever has the link can have it again. */
  readonly receipt: (sessionId: Id, round: number, token: string) => string;
  /** Wraps a ballot that waits for the closing, with whose it is. */
  readonly wrap: (agreed: AgreedBallot, publicKey: string) => string;
  /** The id under which the ballot of a receipt lies in its box. */
  readonly id: (sessionId: Id, round: number, receipt: string) => string;
  /** The public code by which the owner of a receipt finds one of the own entries. */
  readonly code: (receipt: string, nominationId: Id) => string;
};

/**
 * Signs a sealed ballot as one that was cast here. Only what casts may do this, so whoever writes
 * the table puts nothing into a box that would be counted.
 */
export type BallotStamper = (ballot: SealedBallot) => Promise<StampedBallot>;

/** What was found in a box when it was opened. */
export type OpenedBallots = {
  readonly ballots: readonly Ballot[];
  /** Ballots without a right stamp, which nobody looked into: they were exchanged or added. */
  readonly refused: number;
  /** Whether the box requires signed ballots. A box of data format 1 does not. */
  readonly stamped: boolean;
};

/** Seals what was read on a paper so that only whoever has the paper's bytes can read it. */
export type ReadingSealer = {
  /** Of a size that depends on the number of candidates alone. */
  readonly seal: (reading: PaperReading, paper: Uint8Array, candidates: number) => string;
  readonly open: (sealed: string, paper: Uint8Array) => PaperReading;
};

/** The keys of ballot boxes. Their private halves are wrapped, and only the count may unwrap. */
export type BallotKeys = {
  readonly make: (sessionId: Id, round: number) => Promise<RoundKey>;
  readonly open: (
    sealed: readonly SealedBallot[],
    key: RoundKey,
    sessionId: Id,
  ) => Promise<OpenedBallots>;
  /** A ballot that has waited for the closing; undefined when it was altered. */
  readonly unwrap: (
    wrapped: string,
    key: RoundKey,
    sessionId: Id,
  ) => Promise<AgreedBallot | undefined>;
};
