import type { Actor } from "#schemas/nominations/event.ts";
import type { Objection } from "#schemas/nominations/objection.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Lagging } from "../paging.ts";
import type { Precondition } from "./seat-log.ts";

export type Erasure = {
  readonly email: string;
  /** Absent for an objector without an account. */
  readonly person: Person | undefined;
  /** Where the person has held a seat. These may have their phone number. */
  readonly unitIds: readonly string[];
  readonly actor: Actor;
  readonly precondition: Precondition;
};

export type PersonalDataStore = {
  readonly listObjections: (email: string) => Lagging<Objection[]>;
  /**
   * Erases an address and its copies, and logs that once. The record by which the person is found changes last, so an
   * interrupted erasure can be repeated.
   */
  readonly erase: (erasure: Erasure) => Promise<void>;
};
