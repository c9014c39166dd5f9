import type { Mail } from "../../schemas/mail.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { RegistryFile } from "../../schemas/registry-file.ts";
import type {
  Campaign,
  Cluster,
  Organisation,
  PastAward,
  Person,
  PersonRole,
  RoleName,
  Season,
  Seat,
  UnitName,
} from "../../schemas/registry.ts";
import type { Scale } from "../../schemas/scale.ts";
import type { NewSeatEvent, SeatProposal } from "../../schemas/seat-change.ts";
import type { VoteRegulation } from "../../schemas/vote-regulation.ts";
import type { Page } from "./paging.ts";
import type { Pledges } from "./pledges.ts";
import type { Precondition, SeatWord } from "./seat-log.ts";

/** Somebody who holds a seat today. */
export type SeatHolder = { readonly person: Person; readonly role: PersonRole };

/** A few rows of the registry. */
export type KeptRows = Partial<Omit<RegistryFile, "pastAwards">>;

/** By whom and why they changed, with what is written together with them. */
export type KeptWord = Omit<NewSeatEvent, "at"> & {
  readonly precondition?: Precondition | undefined;
  readonly mails?: readonly Mail[];
  readonly proposal?: SeatProposal | undefined;
  /** The cooperative whose request is answered with it; throws `StaleWrite` when somebody was faster. */
  readonly answered?: Organisation;
};

/** Who is who: organisations, people, seats, clusters, seasons. All reads are of a given day. */
export type Registry = Pledges & {
  readonly organisation: (id: string) => Promise<Organisation | undefined>;
  readonly organisations: (ids: readonly string[]) => Promise<Organisation[]>;
  /** The provincial alliance of a province on a day. */
  readonly allianceOf: (province: string, day: LocalDate) => Promise<Organisation | undefined>;
  /** Every provincial alliance, those that merged into others included. */
  readonly alliances: () => Promise<Organisation[]>;
  /** The units that an officer of this organisation may nominate: itself and its units. */
  readonly organisationsOf: (province: string, day: LocalDate) => Promise<Organisation[]>;
  /** A part of them in the order of their names, those of one kind after the other. */
  readonly organisationsFrom: (
    province: string,
    day: LocalDate,
    cursor?: string,
  ) => Promise<Page<Organisation>>;
  readonly person: (id: string) => Promise<Person | undefined>;
  readonly people: (ids: readonly string[]) => Promise<Person[]>;
  readonly personByEmail: (email: string) => Promise<Person | undefined>;
  /** The seats that a person holds on a day. */
  readonly seatsOf: (personId: string, day: LocalDate) => Promise<PersonRole[]>;
  /** The seats that a person holds on a day or will hold later. */
  readonly seatsFrom: (personId: string, day: LocalDate) => Promise<PersonRole[]>;
  /** How many units a province has, its alliance included. */
  readonly unitsIn: (province: string, day: LocalDate) => Promise<number>;
  /** Units of a province with a text in their names, marks aside: how many there are, and of very many some. */
  readonly unitsNamed: (
    province: string,
    day: LocalDate,
    name: string,
  ) => Promise<{ readonly names: readonly UnitName[]; readonly all: number }>;
  /** The unit on record on a day that another one means by its name or registration number. */
  readonly twinOf: (
    unit: Pick<Organisation, "name" | "province" | "registrationNumber"> &
      Partial<Pick<Organisation, "id">>,
    day: LocalDate,
  ) => Promise<UnitName | undefined>;
  /** The people who hold a seat on a day. */
  readonly holdersOf: (seat: Seat, day: LocalDate) => Promise<SeatHolder[]>;
  /** Everybody who holds a seat of an organisation on a day. */
  readonly holdersAt: (organisationId: string, day: LocalDate) => Promise<SeatHolder[]>;
  /** Every seat of an organisation, past ones included. */
  readonly seatsAt: (organisationId: string) => Promise<PersonRole[]>;
  /**
   * Officers of this name, and those of units of this name. It may begin anywhere, and ends as the name does.
   * Where there are `more`, a longer part of the name finds them, or an address.
   */
  readonly officersNamed: (
    name: string,
    day: LocalDate,
  ) => Promise<{ readonly found: readonly SeatHolder[]; readonly more: boolean }>;
  /** Whether anybody has held a role anywhere. */
  readonly everHeld: (role: RoleName) => Promise<boolean>;
  /** Everybody who holds a role anywhere on a day. Of officers there are tens of thousands. */
  readonly holdersOfRole: (role: RoleName, day: LocalDate) => Promise<SeatHolder[]>;
  /** Every role that somebody holds on a day, but for those of officers. */
  readonly offices: (day: LocalDate) => Promise<PersonRole[]>;
  /** Everybody who holds any role on a day, but for officers. */
  readonly holdersOfOffice: (day: LocalDate) => Promise<SeatHolder[]>;
  readonly cluster: (id: string, year: number) => Promise<Cluster | undefined>;
  readonly clusters: (year: number) => Promise<Cluster[]>;
  /** By what a cluster gives points in a year. */
  readonly scale: (clusterId: string, year: number) => Promise<Scale | undefined>;
  readonly scales: (year: number) => Promise<Scale[]>;
  /** Writes a scale with the event that tells of it. Throws `IllegalMove` when points were given by the one before. */
  readonly keepScale: (
    scale: Pick<Scale, "clusterId" | "year" | "criteria">,
    word: SeatWord,
  ) => Promise<void>;
  /** Notes that points are given by a scale; throws `StaleWrite` when it is another one by now. */
  readonly useScale: (scale: Scale) => Promise<void>;
  readonly season: (id: string) => Promise<Season | undefined>;
  readonly seasons: () => Promise<Season[]>;
  readonly campaign: (id: string) => Promise<Campaign | undefined>;
  /** The campaigns under which seasons, or years of them, stand. */
  readonly campaignsOf: (seasons: readonly Pick<Season, "campaignId">[]) => Promise<Campaign[]>;
  readonly pastAwards: (organisationId: string) => Promise<PastAward[]>;
  /** Writes awards that were decided here, each counted once however often it comes. */
  readonly rememberAwards: (awards: readonly PastAward[]) => Promise<void>;
  /**
   * Ends a seat's holding on the day before and begins it for the next person, in one write that the log
   * of seats tells of. Throws `IllegalMove` when the seat was passed on before.
   */
  readonly handOver: (
    from: PersonRole,
    to: PersonRole,
    person: Person,
    word?: SeatWord,
  ) => Promise<void>;
  /**
   * Ends a seat's holding, `until` its last day, with nobody to follow, in one write that the log of seats
   * tells of. Throws `IllegalMove` when it has ended or passed on before.
   */
  readonly endSeat: (held: PersonRole, word: SeatWord) => Promise<void>;
  /** Cooperatives that asked to be on record and wait, for an answer or for what follows from it; oldest first. */
  readonly joining: () => Promise<Organisation[]>;
  /** A part of those that wait for an answer, oldest first; in some provinces, or everywhere. */
  readonly asking: (
    provinces: readonly string[] | undefined,
    from?: string,
  ) => Promise<Page<Organisation>>;
  /**
   * Writes the next version of a cooperative's request, which gives it no place on record. Throws `StaleWrite`
   * when somebody was faster.
   */
  readonly join: (
    unit: Organisation,
    more?: Pick<KeptRows, "people" | "roles"> & { readonly mails?: readonly Mail[] },
  ) => Promise<void>;
  /** Writes what somebody changed on the pages, together with the event that tells of it. */
  readonly keep: (rows: KeptRows, word: KeptWord) => Promise<void>;
  /**
   * Records that an alliance takes the place of its predecessors from its first day on, with the event that
   * tells of it. Throws `IllegalMove` when one of them has ended or merged before.
   */
  readonly merge: (heir: Organisation, word: SeatWord) => Promise<void>;
  /**
   * Takes a merger back whose day has not come: the alliances go on as if there had been none. Throws
   * `IllegalMove` when there is none to come.
   */
  readonly unmerge: (heirId: string, word: SeatWord) => Promise<void>;
  /** Regulations that were entered by hand and agreed to, without those that were withdrawn. */
  readonly regulations: () => Promise<VoteRegulation[]>;
  /**
   * Writes that a regulation counts from its day on, or that it is withdrawn, with the event that tells of it.
   * Throws `IllegalMove` when it contradicts another one, or is in force already.
   */
  readonly regulate: (regulation: VoteRegulation, word: SeatWord) => Promise<void>;
  /** Notes of organisations, many at a time, what follows from a merger: their province, and `followed`. */
  readonly follow: (organisations: readonly Organisation[]) => Promise<void>;
  /** Loads a data file; the log of seats names the deciding ones that it fills. */
  readonly load: (file: RegistryFile) => Promise<void>;
};
