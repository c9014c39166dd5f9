import type { LocalDate } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { addDays, isInForce } from "#schemas/values/dates.ts";

/** An administrator and their last day in the role. */
export type AdministratorEnding = { readonly personId: string; readonly until: LocalDate };

/**
 * Returns whether an ending removes the only administrator of any day from today on. `seats` includes past and future
 * terms; `pending` endings count as if they were approved.
 */
export function leavesNoAdministrator(
  seats: readonly PersonRole[],
  ending: AdministratorEnding,
  pending: readonly AdministratorEnding[],
  today: LocalDate,
): boolean {
  const terms = seats.filter(({ role }) => role === "administrator");
  const isAdministered = (day: LocalDate, endings: readonly AdministratorEnding[]) =>
    terms.some(
      (term) =>
        isInForce(term, day) &&
        // An ending shortens the current term only.
        !(isInForce(term, today) && endings.some(({ personId, until }) => personId === term.personId && until < day)),
    );
  const others = pending.filter(({ personId }) => personId !== ending.personId);
  // A gap can begin only today or on the day after a term ends.
  const lastDays = [...terms, ...others, ending].flatMap(({ until }) => until ?? []);
  return [today, ...lastDays.map((day) => addDays(day, 1))].some(
    (day) => day >= today && isAdministered(day, others) && !isAdministered(day, [...others, ending]),
  );
}
