import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { Decision } from "../../schemas/decision.ts";
import type { DossierFile, DossierVersion } from "../../schemas/dossier.ts";
import type { NewEvent, NominationEvent } from "../../schemas/event.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Begun, ListedNomination, Nomination, Published } from "../../schemas/nomination.ts";
import type { Objection } from "../../schemas/objection.ts";
import type { ListedPerson, PeopleList } from "../../schemas/people-list.ts";
import type { Id, Instant, LocalDate } from "../../schemas/primitives.ts";
import type { Seat } from "../../schemas/registry.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import type { Page, PlaceInList } from "./paging.ts";

/** Everything that changes together with a nomination, in one transaction. */
export type NominationChange = {
  /** As it was read; its version is the condition. Absent when it is new. */
  readonly before?: Nomination;
  /** As it shall be; version, event count and chain head are set by the store. */
  readonly after: Nomination;
  /**
   * The decision on whose list it stands, where the list means something else afterwards. Its version is a
   * condition and moves on, so that nobody signs or numbers the list as it was.
   */
  readonly listedIn?: Pick<Decision, "id" | "version"> | undefined;
  readonly events: readonly NewEvent[];
  /** The stage record to write; its version is the condition (0: it must not exist yet). */
  readonly stage?: StageRecord;
  readonly files?: readonly DossierFile[];
  readonly dossier?: DossierVersion;
  readonly objections?: readonly Objection[];
  /** What people are told of it; the mailer sends them afterwards. */
  readonly mails?: readonly Mail[];
};

/** Which of the open nominations are wanted; without `dueBefore`, whenever they are due. */
export type OpenOnes = {
  /** Nominees whose name ends so are found at once, and come before all others that fit. */
  readonly called?: string;
  readonly fits?: (nomination: ListedNomination) => boolean;
  /** Of the others the store hands over none, so that the few are found among very many. */
  readonly frozen?: boolean;
  readonly dueBefore?: Instant | undefined;
  /** So many at once, where it is not for a page. */
  readonly most?: number | undefined;
};

export type Nominations = {
  readonly find: (id: Id) => Promise<Nomination | undefined>;
  readonly findMany: (ids: readonly Id[]) => Promise<Nomination[]>;
  /** Writes all of a change or nothing; throws `StaleWrite` when somebody wrote first. */
  readonly save: (change: NominationChange) => Promise<Nomination>;
  readonly stage: (id: Id, visit: number) => Promise<StageRecord | undefined>;
  /** The stages in which these nominations stand, in no order; one that has not begun has none. */
  readonly stagesOf: (
    nominations: readonly Pick<Nomination, "id" | "visit">[],
  ) => Promise<StageRecord[]>;
  readonly events: (id: Id) => Promise<NominationEvent[]>;
  /** Every file ever received, refused and removed ones included, oldest first. */
  readonly files: (id: Id) => Promise<DossierFile[]>;
  readonly dossier: (id: Id, version: number) => Promise<DossierVersion | undefined>;
  /** Oldest first. */
  readonly objections: (id: Id) => Promise<Objection[]>;
  /** Those that nobody has answered, the oldest of them. */
  readonly openObjections: () => Promise<Objection[]>;
  /** What is published at a moment, and what ends first of it first. */
  readonly published: (at: Instant, cursor?: string) => Promise<Page<Published>>;
  /** Nominations of an organisation, newest first. */
  readonly ofOwner: (
    ownerId: string,
    /** Where to go on: behind a page, or with what was begun before a moment. */
    cursor?: string | { readonly before: Instant },
  ) => Promise<Page<Nomination>>;
  /** All that an organisation has begun from a day on. */
  readonly begunBy: (ownerId: string, from: LocalDate) => Promise<Begun[]>;
  /** Open nominations that wait for a seat, by due date: those to answer, or those to vote on. */
  readonly heldBy: (seat: Seat, cursor?: string, votes?: boolean) => Promise<Page<Nomination>>;
  /** Drafts that somebody writes for cooperatives, oldest first. */
  readonly writtenBy: (personId: string) => Promise<Nomination[]>;
  /**
   * Nominations of a season that stand in a stage, longest waiting first. Those before a cluster's vote are
   * asked for by cluster, and without one those of which it is not known yet.
   */
  readonly inStage: (
    seasonId: string,
    stage: StageName,
    part?: {
      readonly clusterId?: string | undefined;
      readonly limit?: number;
      readonly cursor?: string | undefined;
    },
  ) => Promise<Page<ListedNomination>>;
  /** Open nominations by due date: a page of all, or of those wanted, as far as one look through the list finds them. */
  readonly open: (cursor?: string, wanted?: OpenOnes) => Promise<Page<ListedNomination>>;
  /**
   * Hands over every open nomination, a part after the other, from where the last time ended. It ends at the end
   * of the list, or when `look` answers that it was enough for now.
   */
  readonly sweep: (
    look: (part: readonly Nomination[], place: PlaceInList) => Promise<boolean>,
  ) => Promise<void>;
};

/** People who come as one spreadsheet to be nominated together. */
export type PeopleLists = {
  /** Keeps a new list with its people, of whom nobody is nominated yet. */
  readonly keep: (
    list: Omit<PeopleList, "version">,
    people: readonly ListedPerson[],
  ) => Promise<void>;
  readonly find: (id: Id) => Promise<PeopleList | undefined>;
  /** In the order of their rows. */
  readonly people: (id: Id) => Promise<ListedPerson[]>;
  /** Papers that stand for all of them, refused and removed ones included, oldest first. */
  readonly files: (id: Id) => Promise<DossierFile[]>;
  /** Writes, with papers that changed, when the stored version is still the given one; throws `StaleWrite`. */
  readonly save: (list: PeopleList, files?: readonly DossierFile[]) => Promise<PeopleList>;
};
