import type {
  BallotBox,
  ProxyCast,
  Mandate,
  EncryptedBallot,
  SignedBallot,
  Succession,
  VoterMarker,
} from "#schemas/ballots/ballot-box.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import type { RoundKey } from "#schemas/ballots/round-key.ts";
import type { AgreedBallot, OpinionTranscription, WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Session } from "#schemas/votes/session.ts";

export type CastOutcome =
  | { readonly outcome: "cast"; readonly cast: number; readonly members: number }
  | { readonly outcome: "already-cast" }
  | { readonly outcome: "closed" }
  /** The member has appointed a deputy, and only the deputy may vote while the mandate lasts. */
  | { readonly outcome: "deputed" }
  /** The caller is not, or is no longer, the member's deputy. */
  | { readonly outcome: "mandate-ended" }
  /** The member's seat has passed to another voter. */
  | { readonly outcome: "seat-passed" };

/** Stores ballot boxes, encrypted ballots and voter markers, in a separate table with its own IAM grants. */
export type BallotBoxStore = {
  readonly open: (box: BallotBox) => Promise<void>;
  readonly find: (sessionId: Id, round: number) => Promise<BallotBox | undefined>;
  /** Returns whether the voter has a marker. The time of voting is not stored. */
  readonly hasVoted: (sessionId: Id, round: number, personId: string) => Promise<boolean>;
  /**
   * Writes the voter marker, encrypted ballot and count in one transaction that also checks the closing time and who
   * may vote. Idempotent: retrying the same ballot reports `cast`. A written opinion is accepted only after the box has
   * closed.
   */
  readonly cast: (
    ballot: SignedBallot,
    personId: string,
    now: Instant,
    castFor?: ProxyCast,
    mails?: readonly Mail[],
  ) => Promise<CastOutcome>;
  /** Finds a voter's marker; undefined if they have not voted. */
  readonly findMarker: (sessionId: Id, round: number, personId: string) => Promise<VoterMarker | undefined>;
  /** Returns whether the box contains a ballot with this id. */
  readonly hasBallot: (sessionId: Id, round: number, id: string) => Promise<boolean>;
  /**
   * Closes the box and returns it. A cancelled box stays cancelled. A box whose closing time was moved stays open until
   * that time, or until every member has voted.
   */
  readonly close: (sessionId: Id, round: number, now: Instant) => Promise<BallotBox>;
  /**
   * Saves a session and gives its round's box the same closing time, in one transaction. Throws `StaleWrite` if the
   * session has changed, the box is not open or, with `now`, its closing time has passed.
   */
  readonly setClosingTime: (session: Session, now?: Instant) => Promise<void>;
  /**
   * Saves a cancelled session and cancels its round's box without a count, in one transaction. Throws `StaleWrite` if
   * the session has changed, the box is closed or, with `onlyIfEmpty`, it has a ballot.
   */
  readonly cancel: (session: Session, onlyIfEmpty?: boolean) => Promise<void>;
  /** Lists the encrypted ballots, ordered by id. Call only after closing. */
  readonly listBallots: (sessionId: Id, round: number) => Promise<EncryptedBallot[]>;
  /** Lists the voter markers, which record how each ballot was cast, ordered by person. */
  readonly listMarkers: (sessionId: Id, round: number) => Promise<VoterMarker[]>;
  /** Finds the written opinion entered for a member, whether or not the member has voted. */
  readonly findOpinion: (sessionId: Id, round: number, personId: string) => Promise<WrittenOpinion | undefined>;
  /** Lists all written opinions. Only the count and the audit have permission to list a box. */
  readonly listOpinions: (sessionId: Id, round: number) => Promise<WrittenOpinion[]>;
  /**
   * Saves a written opinion with an optimistic lock on its version (0 for a new one), provided that the box still
   * accepts ballots.
   */
  readonly saveOpinion: (
    opinion: WrittenOpinion,
    now: Instant,
    mails?: readonly Mail[],
  ) => Promise<"kept" | "changed" | "closed">;
};

/**
 * A write-once record of who voted in each round, used to detect a ballot that was deleted together with its voter
 * marker. It reveals no more than the email that confirms a ballot.
 */
export type ParticipationLog = {
  readonly add: (sessionId: Id, round: number, personId: string, at: Instant) => Promise<void>;
  /** Lists the ids of the voters with a validly signed record. Used only by the audit. */
  readonly listVoterIds: (sessionId: Id, round: number) => Promise<readonly string[]>;
};

/** The result of changing who votes for a seat. */
export type SeatingOutcome =
  | "done"
  /** The member already has a deputy, or has no mandate to revoke. */
  | "unchanged"
  /** The deputy already votes for another member. */
  | "taken"
  /** The box no longer accepts ballots, or the seating changed since it was read. */
  | "changed"
  | "already-cast"
  | "closed";

/**
 * Stores who votes in a member's place in a round: a deputy, or a successor to the seat. A change succeeds only while
 * the box is open, no ballot has been cast for the seat, and the box's seating version still equals `seatingVersion`.
 */
export type SeatingStore = {
  /** Finds the mandate of a member's deputy. */
  readonly findMandate: (sessionId: Id, round: number, memberId: string) => Promise<Mandate | undefined>;
  /** Whether a person has some member's mandate. */
  readonly isDeputy: (sessionId: Id, round: number, personId: string) => Promise<boolean>;
  /** Finds the record of who took over a member's seat. */
  readonly findSuccession: (sessionId: Id, round: number, memberId: string) => Promise<Succession | undefined>;
  /** Lists all mandates and successions. Only the count and the audit have permission to list a box. */
  readonly listAll: (
    sessionId: Id,
    round: number,
  ) => Promise<{ readonly mandates: Mandate[]; readonly successions: Succession[] }>;
  /** Appoints a deputy, who must not be another member's deputy. */
  readonly appointDeputy: (
    mandate: Mandate,
    now: Instant,
    seatingVersion: number,
    mails?: readonly Mail[],
  ) => Promise<SeatingOutcome>;
  /** Also revokes the deputy's links with these hashes, which would otherwise still open the dossiers. */
  readonly revokeMandate: (
    mandate: Mandate,
    now: Instant,
    mails?: readonly Mail[],
    linkHashes?: readonly string[],
  ) => Promise<SeatingOutcome>;
  /** Transfers a seat to its next voter and ends the mandate of the previous holder's deputy. */
  readonly transferSeat: (succession: Succession, now: Instant, seatingVersion: number) => Promise<SeatingOutcome>;
};

/**
 * Encrypts ballots so that only the count can read them, and derives receipts and ids. Makes no network calls, so
 * casting is fast.
 */
export type BallotEncryptor = {
  /** Encrypts a ballot, padded to a size that depends only on the number of candidates. */
  readonly encrypt: (ballot: Ballot, publicKey: string, candidates: number) => string;
  /** The seed is in no email and is stored nowhere, so the link alone does not give the receipt. */
  readonly deriveReceipt: (sessionId: Id, round: number, token: string, seed: string) => string;
  /** Encrypts a written opinion's ballot, with the member's identity, to be held until closing. */
  readonly encryptPending: (agreed: AgreedBallot, publicKey: string) => string;
  /** Derives the id under which a receipt's ballot is stored. */
  readonly deriveBallotId: (sessionId: Id, round: number, receipt: string) => string;
  /** Derives the public code by which a receipt's owner finds their vote on one nomination. */
  readonly deriveEntryCode: (receipt: string, nominationId: Id) => string;
};

/**
 * Signs an encrypted ballot. Only the casting Lambdas may use the key, so write access to the table is not enough to
 * add a ballot that counts.
 */
export type BallotSigner = (ballot: EncryptedBallot) => Promise<SignedBallot>;

export type DecryptedBallots = {
  readonly ballots: readonly Ballot[];
  /** The number of ballots rejected unread for an invalid signature, which means that they were replaced or added. */
  readonly refused: number;
  /** Whether the box requires signed ballots. A box of data format 1 does not. */
  readonly isSigned: boolean;
};

/**
 * Encrypts the transcription of a scanned written opinion with a key derived from the scan, so that decrypting requires
 * the scan's bytes.
 */
export type TranscriptionEncryptor = {
  /** Encrypts a transcription, padded to a size that depends only on the number of candidates. */
  readonly encrypt: (reading: OpinionTranscription, scan: Uint8Array, candidates: number) => string;
  readonly decrypt: (ciphertext: string, scan: Uint8Array) => OpinionTranscription;
};

/**
 * Generates the key pair of a voting round and decrypts its ballots. The private key is stored encrypted; only the
 * count and the audit may decrypt it.
 */
export type BallotKeys = {
  readonly generate: (sessionId: Id, round: number) => Promise<RoundKey>;
  readonly decryptBallots: (
    encrypted: readonly EncryptedBallot[],
    key: RoundKey,
    sessionId: Id,
  ) => Promise<DecryptedBallots>;
  /** Decrypts a ballot that was held until closing. Returns undefined if it was tampered with. */
  readonly decryptPending: (wrapped: string, key: RoundKey, sessionId: Id) => Promise<AgreedBallot | undefined>;
};
