import type { ImportLine } from "#schemas/registry/registry-sheet.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { mayBeSameSpelling, stripTitles } from "#schemas/values/normalise-text.ts";

/** Whether a list may mean this person by a name, including one that was corrected since. */
export const isOrWasNamed = (person: Person, name: string): boolean =>
  [person, ...(person.formerly ?? [])].some(
    (facts) => facts.name === name || mayBeSameSpelling(stripTitles(facts.name), stripTitles(name)),
  );

type ListedHolder = {
  readonly name: string;
  /** The person who has the listed address now. */
  readonly owner: Person | undefined;
  /** Somebody had the address until it was corrected or erased. */
  readonly isAddressReplaced: boolean;
};

/**
 * Says why a list must not give a seat to somebody who does not hold it. A list may be older than the registry, so only
 * a form can undo an ending, a correction or an erasure.
 */
export function findSkipReason(
  { name, owner, isAddressReplaced }: ListedHolder,
  seat: { readonly holders: readonly Person[]; readonly formerHolders: readonly Person[] },
): ImportLine["kind"] | undefined {
  if (isAddressReplaced) return "replaced-address";
  const isListed = (person: Person) => person.id === owner?.id || isOrWasNamed(person, name);
  if (seat.formerHolders.some(isListed)) return "ended-seat";
  return seat.holders.some(isListed) ? "other-address" : undefined;
}
