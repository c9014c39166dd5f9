import type { LocalDate } from "../../schemas/primitives.ts";
import type { PersonRole } from "../../schemas/registry.ts";
import { inForce } from "../../schemas/values/dates.ts";

/** An administrator's last day. */
export type Ending = { readonly personId: string; readonly until: LocalDate };

/**
 * Whether an ending takes away the only administrator of any day from today on. `seats` includes past and future
 * terms; `pending` endings count as if they were approved.
 */
export const leavesNoAdministrator = (
  seats: readonly PersonRole[],
  ending: Ending,
  pending: readonly Ending[],
  today: LocalDate,
): boolean => {
  const terms = seats.filter(({ role }) => role === "administrator");
  const isAdministered = (day: LocalDate, endings: readonly Ending[]) =>
    terms.some(
      (term) =>
        inForce(term, day) &&
        // An ending shortens the current term only.
        !(
          inForce(term, today) &&
          endings.some(({ personId, until }) => personId === term.personId && until < day)
        ),
    );
  const others = pending.filter(({ personId }) => personId !== ending.personId);
  // A gap can begin only today or on the day after a term ends.
  const lastDays = [...terms, ...others, ending].flatMap(({ until }) => until ?? []);
  return [today, ...lastDays.map(dayAfter)].some(
    (day) =>
      day >= today && isAdministered(day, others) && !isAdministered(day, [...others, ending]),
  );
};

const dayAfter = (day: LocalDate): LocalDate =>
  new Date(Date.parse(day) + 86_400_000).toISOString().slice(0, 10);
