import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Participant } from "#schemas/nominations/event.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { areOnePerson } from "#schemas/rules/registry/independence.rules.ts";
import { type Case, isOwnCase, listPrincipalIds } from "#schemas/rules/registry/own-case.rules.ts";

/** The data that shows who has a conflict of interest with a nomination. */
type RecusalInput = {
  readonly nomination: Case & { readonly allianceId: string };
  readonly stage: StageName;
  /** Seats currently held at the nominee's unit, the nominating unit and their alliance. */
  readonly seats: readonly PersonRole[];
  readonly participants: readonly Participant[];
  /** The participants and the holders of the seats. */
  readonly people: readonly Person[];
};

/**
 * Checks whether a person may not judge a nomination because it is their own case, or they wrote the dossier or
 * approved an earlier stage. After its own review, a province counts as a nominating unit.
 */
export function isRecused({ nomination, stage, seats, participants, people }: RecusalInput, person: Person): boolean {
  // Include the person's other accounts.
  const ids = new Set([person.id, ...people.filter((other) => areOnePerson(other, person)).map(({ id }) => id)]);
  const ownSeats = seats.filter(({ personId }) => ids.has(personId));
  const principalIds = listPrincipalIds(ownSeats);
  const standsInFor = people
    .filter(({ id }) => ids.has(id) || principalIds.includes(id))
    .map((other) => ({ person: other, seats: seats.filter(({ personId }) => personId === other.id) }));
  const ownerIds = [nomination.ownerId, ...(stage === "province-review" ? [] : [nomination.allianceId])];
  return (
    ownerIds.some((ownerId) => isOwnCase({ ...nomination, ownerId }, { person, seats: ownSeats, standsInFor })) ||
    participants.some(({ personId, approved }) => ids.has(personId) && approved !== stage)
  );
}
