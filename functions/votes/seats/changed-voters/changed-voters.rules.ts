import type { LocalDate } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Voter } from "#schemas/votes/session.ts";
import type { VoterChange } from "#schemas/votes/voter-change.ts";
import { seatKey } from "#schemas/work/obligation.ts";

/** `byIds`: who made the change, then who approved it. Empty for a registry file. */
export type FoundChange = Omit<VoterChange, "by"> & { readonly byIds: readonly string[] };

/**
 * Lists what may have put each voter's ballot into other hands since a day: their appointment, a change of their
 * address, or the end of their or a colleague's term. `log` reaches back to that day.
 */
export function findVoterChanges(
  voters: readonly Voter[],
  terms: readonly PersonRole[],
  log: readonly SeatEvent[],
  since: LocalDate,
): FoundChange[] {
  const events = log.filter(({ at }) => toLocalDate(at) >= since);
  const authorsOf = ({ actor, facts }: SeatEvent): string[] => {
    const proposal = log.find((other) => other.kind === "proposed" && other.facts.proposal === facts.proposal);
    return [proposal?.actor, actor].flatMap((one) => (one?.kind === "person" ? [one.personId] : []));
  };
  return voters.flatMap((voter) => {
    const { name, personId } = voter;
    const appointments = terms
      .filter((term) => term.personId === personId && seatKey(term) === seatKey(voter))
      .flatMap(({ from, givenBy }): FoundChange[] =>
        givenBy && from >= since ? [{ name, kind: "appointed", day: from, byIds: givenBy }] : [],
      );
    const logged = events.flatMap((event): FoundChange[] => {
      const kind = classify(event, voter);
      return kind ? [{ name, kind, day: toLocalDate(event.at), byIds: authorsOf(event) }] : [];
    });
    return [...appointments, ...logged];
  });
}

function classify(
  { kind, facts }: SeatEvent,
  { personId, role, organisationId }: Voter,
): VoterChange["kind"] | undefined {
  if (kind === "corrected" && facts.person === personId && facts.email !== facts.fromEmail) return "address";
  if (kind === "loaded" && facts.readdressed?.split(" ").includes(personId)) return "address";
  // The term of a unit that joined names nobody who gave it.
  if (kind === "added" && facts.to === personId) return "appointed";
  const isAtSeat = facts.role === role && facts.organisation === organisationId;
  if (kind !== "ended" || !isAtSeat) return undefined;
  if (facts.from === personId) return "left";
  // A unit's vote falls to its next officer. Any other seat has a ballot for each holder.
  return role === "officer" ? "colleague-left" : undefined;
}
