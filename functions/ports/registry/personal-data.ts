import type { Passkey } from "#schemas/auth/passkey.ts";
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
  readonly passkeys?: readonly Passkey[];
  /** An open one is erased when it is answered. Any other from the address is somebody else's, and stays. */
  readonly objections?: readonly Objection[];
  /** Logs the erasure even if it finds nothing, so that the log does not tell whether it did. */
  readonly isAlwaysLogged?: boolean;
  readonly actor: Actor;
  readonly precondition: Precondition;
};

export type PersonalDataStore = {
  readonly listObjections: (email: string) => Lagging<Objection[]>;
  /**
   * Erases an address and its copies, disables the passkeys and logs that, in one transaction. Copies that do not fit
   * into it are blanked first, so after an interruption the person is still found, and not shown as erased.
   */
  readonly erase: (erasure: Erasure) => Promise<void>;
};
