import type { Decision, DecisionHead, IssuedFile, IssuedPaper } from "../../schemas/decision.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Id, Instant, LocalDate } from "../../schemas/primitives.ts";
import type { Page } from "./paging.ts";

export type Decisions = {
  readonly find: (id: Id) => Promise<Decision | undefined>;
  readonly byNumber: (number: number, year: number) => Promise<Decision | undefined>;
  readonly save: (decision: Decision, mails?: readonly Mail[]) => Promise<Decision>;
  /** All of these writes or none, each on the condition of its version; throws `StaleWrite`. */
  readonly saveTogether: (decisions: readonly Decision[]) => Promise<void>;
  /** The decision whose issued file has this SHA-256. */
  readonly byFile: (sha256: string) => Promise<Decision | undefined>;
  /**
   * Gives number and date once, in the transaction that moves the decision to `numbered`; a repeat
   * answers with the number that it already has.
   */
  readonly number: (decision: Decision, date: LocalDate) => Promise<Decision>;
  /** What each number of a year leads to, from 1 up to one of them. */
  readonly numbered: (year: number, last: number) => Promise<readonly (Id | undefined)[]>;
  readonly heads: (seasonId: string) => Promise<DecisionHead[]>;
  /** So many of them, the newest first, from where the part before ended. */
  readonly ofSeasonFrom: (
    seasonId: string,
    most: number,
    cursor?: string,
  ) => Promise<Page<Decision>>;
  /** Those that are on their way, by due date: all, or the first. */
  readonly unfinished: (most?: number) => Promise<Decision[]>;
};

/** The organisation's signature over a whole PDF. */
export type DecisionSigner = (pdf: {
  readonly bytes: Uint8Array;
  readonly at: Instant;
  readonly reason: string;
}) => Promise<Uint8Array>;

/** What a PDF's signature says, checked without asking anyone; `publicKey` is a SHA-256. */
export type SignatureReader = (pdf: Uint8Array) => Promise<{
  readonly valid: boolean;
  readonly coversWholeFile: boolean;
  readonly signer: { readonly name: string; readonly publicKey: string } | null;
  readonly digest: string;
  /** What it was made for, in its own words; empty without a signature. */
  readonly reason: string;
  /** Whom the certificate names, whether it is a sample, and what keeps it from a configured root. */
  readonly certificate: {
    readonly name: string;
    readonly sample: boolean;
    readonly faults: readonly string[];
  } | null;
  /** When somebody else says that the signature was there. */
  readonly stamp: {
    readonly at: Instant;
    readonly authority: string;
    readonly faults: readonly string[];
  } | null;
}>;

/** The data that a decision's file carries; undefined without any. Worth as much as the signature over it. */
export type PaperReader = (pdf: Uint8Array) => IssuedPaper | undefined;

/** What keeps the configured seal and certificate from being used at a moment, for an administrator. */
export type SealCheck = (at: Instant) => Promise<readonly string[]>;

/** SHA-256 of the public half of the key that signs decisions. */
export type SigningKey = () => Promise<string>;

/** Where issued decisions lie: written once, never replaced. */
export type DecisionArchive = {
  /** Keeps a file unless one is there already; answers with the one that is there. */
  readonly keep: (name: string, bytes: Uint8Array, until: Instant) => Promise<IssuedFile>;
  readonly read: (file: KeptFile) => Promise<Uint8Array>;
  /** The files below a name, each as it was first written, whatever was done to it since. */
  readonly below: (name: string) => Promise<KeptFile[]>;
};

/** Where a file lies, and which of its versions is meant. */
export type KeptFile = Pick<IssuedFile, "key" | "versionId">;
