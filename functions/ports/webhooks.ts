import type { Hook, ListedChange } from "../../schemas/hook.ts";
import type { Instant } from "../../schemas/primitives.ts";

/** What happened to all nominations, in its order. */
export type Changes = {
  /** The place in the list from which on one is told what happens after a moment. */
  readonly placeAt: (at: Instant) => string;
  /** So many at most of those after a place, until a moment. */
  readonly after: (place: string, until: Instant) => Promise<ListedChange[]>;
};

/** Systems of other offices that are told of changes. */
export type Hooks = {
  readonly all: () => Promise<Hook[]>;
  /** Writes when the stored version is still the given one; throws `StaleWrite`. */
  readonly save: (hook: Hook) => Promise<void>;
};

/** Sends one call, signed; answers why it was not taken, or nothing when it was. */
export type HookCaller = (
  hook: Pick<Hook, "secret" | "url">,
  call: { readonly id: string; readonly at: Instant; readonly body: string },
) => Promise<string | undefined>;
