import type { UnreachedRecipient } from "#functions/platform/mails/unreached.rules.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { HelpFacts } from "#functions/work/stalls/help.rules.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";

/** A seat, a vote in progress, or all units with a returned dossier. */
export type Holder = {
  readonly key: string;
  readonly name: string;
  readonly seat: Seat | undefined;
  readonly people: readonly Person[];
  readonly unreached: readonly UnreachedRecipient[];
  /** For a vote in progress: the seats that answer for its nominations, by key. */
  readonly organisers?: ReadonlyMap<string, { readonly name: string; readonly people: readonly Person[] }>;
  /** The first day of each of their terms. */
  readonly appointedOn?: readonly LocalDate[];
  readonly isRemindedToday: boolean;
  readonly isReminderQueued?: boolean;
  /** All that it holds, whatever the board's filter. */
  readonly counts: readonly HeldCount[];
};

export type CauseContext = Omit<HelpFacts, "queueHead" | "stall" | "wait"> & { readonly language: Language };

export const hasVacantSeat = ({ seat, people }: Holder): boolean => seat !== undefined && people.length === 0;

/** How many nominations a holder's row names under one cause or warning. */
export const maxExamples = 3;
