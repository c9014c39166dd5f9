import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";

/** Whether a person received an earlier award or is not independent of its authors, and so may not confirm it. */
export const isInvolvedInEntry = (person: Person, entry: EarlierAward): boolean =>
  [entry.entered, ...(entry.sent ? [entry.sent] : [])].some(({ by, at }) => !areIndependent(by, person, at)) ||
  [entry.nominee, entry.corrects?.before.name ?? entry.nominee].some((name) => isSameName(name, person.name));
