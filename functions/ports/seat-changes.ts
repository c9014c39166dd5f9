import type { Mail } from "../../schemas/mail.ts";
import type { Id, LocalDate } from "../../schemas/primitives.ts";
import type { RegistrySheet, SheetChange, Unit } from "../../schemas/registry-sheet.ts";
import type { Person } from "../../schemas/registry.ts";
import type {
  NewSeatEvent,
  SeatEvent,
  SeatLogEnd,
  SeatProposal,
} from "../../schemas/seat-change.ts";
import type { Precondition } from "./seat-log.ts";

/** Lists of cooperatives that come and go as spreadsheets. One is written whole, or not at all. */
export type RegistrySheets = {
  /** Every active organisation of these provinces. */
  readonly units: (provinces: readonly string[], day: LocalDate) => Promise<Unit[]>;
  /** Those who have one of these addresses. */
  readonly people: (emails: readonly string[]) => Promise<Person[]>;
  /** Keeps a list that was checked, which changes nothing yet. */
  readonly keep: (
    sheet: Omit<RegistrySheet, "state">,
    changes: readonly SheetChange[],
  ) => Promise<void>;
  readonly find: (id: Id) => Promise<RegistrySheet | undefined>;
  /**
   * Makes all of a list count, by one event. Throws `IllegalMove` when its provinces have changed since it was
   * checked, and `StaleWrite` when it counts already.
   */
  readonly count: (sheet: RegistrySheet, word: Omit<NewSeatEvent, "at">) => Promise<void>;
  /**
   * Writes the last list that counts on, for so many seconds, and answers which share of it is written. Any
   * earlier one is.
   */
  readonly writeOn: (seconds: number, only?: Id) => Promise<number>;
};

/** Who gets a deciding seat waits for a second person; what becomes of any seat stands in a log. */
export type SeatChanges = {
  readonly find: (id: Id) => Promise<SeatProposal | undefined>;
  /** Those that nobody has answered, also when their time is over. */
  readonly waiting: () => Promise<SeatProposal[]>;
  /** Writes a proposal and the event that tells of it; throws `StaleWrite` when somebody was faster. */
  readonly save: (
    proposal: SeatProposal,
    event: NewSeatEvent,
    mails?: readonly Mail[],
    precondition?: Precondition,
  ) => Promise<void>;
  /** What happened to seats, each event chained to the one before, oldest first: all of it, or the end. */
  readonly log: (latest?: number) => Promise<SeatEvent[]>;
  /** The end of that chain. */
  readonly end: () => Promise<SeatLogEnd>;
};
