import type { SignedCopyFacts } from "#schemas/documents/signed-copy-facts.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Id, Instant, LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import type { BundlePart } from "#schemas/submissions/bundle-part.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { SubmissionAnswer } from "#schemas/submissions/submission-answer.ts";
import type { UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import type { Lagging, Page } from "../paging.ts";

/** An issued paper before and after a correction of its number is proposed, dropped or confirmed. */
export type NumberChange = {
  readonly before: ProvinceSubmission;
  readonly after: ProvinceSubmission;
  readonly at: Instant;
};

/** Stores the alliances' submissions with their uploads, answers and bundles. */
export type SubmissionStore = {
  readonly find: (id: Id) => Promise<ProvinceSubmission | undefined>;
  /** Lists an alliance's submissions, newest first, without the replaced ones. */
  readonly listByAlliance: (allianceId: string) => Promise<ProvinceSubmission[]>;
  /** Lists the signed papers that an alliance drew for a season. */
  readonly listSigned: (allianceId: string, season: Pick<Season, "id" | "year">) => Lagging<ProvinceSubmission[]>;
  /** Lists an alliance's sent proposals and decisions for a year's awards, oldest first. */
  readonly listSentForYear: (
    allianceId: string,
    year: number,
  ) => Lagging<{ submission: ProvinceSubmission; answers: SubmissionAnswer[] }[]>;
  /** Lists the answers to an alliance that are dated within a period, both days included. */
  readonly listAnswersByDate: (allianceId: string, from: LocalDate, until: LocalDate) => Lagging<SubmissionAnswer[]>;
  /** Lists a submission's answers in the order of their recording. */
  readonly listAnswers: (id: Id) => Promise<SubmissionAnswer[]>;
  readonly findAnswer: (id: Id, answerId: Id) => Promise<SubmissionAnswer | undefined>;
  /** Marks an answer as `recorded`. */
  readonly finishAnswer: (answer: SubmissionAnswer) => Promise<void>;
  /** Lists the parts of the latest packing, in their order. */
  readonly listBundleParts: (id: Id) => Promise<BundlePart[]>;
  readonly saveBundlePart: (id: Id, part: BundlePart) => Promise<void>;
  /** Lists every upload, including refused and removed ones, oldest first. */
  readonly listFiles: (id: Id) => Promise<DossierFile[]>;
  /**
   * Saves a submission, changed files and a new answer. Saving it as `issuing` takes its number. Throws `StaleWrite` if
   * it changed since it was read, or if the number is taken.
   */
  readonly save: (
    submission: ProvinceSubmission,
    files?: readonly DossierFile[],
    answer?: SubmissionAnswer,
  ) => Promise<ProvinceSubmission>;
  /** Saves several papers atomically. Throws `StaleWrite` if one has changed. */
  readonly saveMany: (submissions: readonly ProvinceSubmission[]) => Promise<void>;
  /**
   * Saves changes in one transaction, and queues their emails. A confirmed one frees the former number and takes the
   * new one, which another of them may free. Throws `StaleWrite` as `save` does.
   */
  readonly saveNumberChanges: (changes: readonly NumberChange[], mails: readonly Mail[]) => Promise<void>;
  /** Finds those of these papers whose `renumbering` waits, without reading the others' entries. */
  readonly findAwaitingRenumbering: (ids: readonly Id[]) => Promise<ProvinceSubmission[]>;
  /** Finds the other paper of the alliance that bears this number in the year of `date`. */
  readonly findNumberHolder: (paper: ProvinceSubmission) => Promise<ProvinceSubmission | undefined>;
  /** Whether the alliance has issued another submission with this number in the year of `date`. False for a blank one. */
  readonly isNumberTaken: (
    paper: Pick<ProvinceSubmission, "allianceId" | "date" | "kind" | "number"> & {
      readonly id?: string;
    },
  ) => Promise<boolean>;
  /**
   * Lists the nominations that wait for a submission of an alliance, oldest first. A page holds more than one
   * submission can.
   */
  readonly listUnsubmitted: (allianceId: string, cursor?: string) => Lagging<Page<UnsubmittedNomination>>;
};

export type SignedCopyRequest = {
  readonly signed: Uint8Array;
  /** The paper that it should be a copy of, if this system drew one. */
  readonly drawn?: Uint8Array;
  /** A later signer may fill in the number and date. */
  readonly isBlank?: boolean;
  /** Skips hidden signatures, later edits and the embedded list, because earlier releases filed papers without those. */
  readonly isFiled?: boolean;
};

/** Checks a PDF that may have been signed with other software, in bounded time and memory. */
export type SignedCopyChecker = (request: SignedCopyRequest) => Promise<SignedCopyFacts>;
