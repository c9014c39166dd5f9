import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { Language } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

const termMessages = defineMessages({
  vi: {
    standsInUntil: (day: string) => `Làm thay đến hết ${day}`,
    holdsUntil: (day: string) => `Giữ đến hết ${day}`,
  },
  en: {
    standsInUntil: (day: string) => `Stands in until ${day}`,
    holdsUntil: (day: string) => `Holds it until ${day}`,
  },
});

export type TermLimit = Pick<PersonRole, "isStandIn" | "until">;

/** Says when a term ends, and whether it is a stand-in's. Undefined for a term without a last day. */
export function describeTermLimit({ isStandIn, until }: TermLimit, language: Language): string | undefined {
  if (until === undefined) return undefined;
  const { standsInUntil, holdsUntil } = termMessages[language];
  return (isStandIn ? standsInUntil : holdsUntil)(formatShortDate(until));
}
