import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { maxStandInDays } from "#schemas/catalogue/reminder-policy.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { type PersonRole, type RoleName, Seat } from "#schemas/registry/registry.ts";
import { formatLongDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { holderPhoneField } from "../appoint/appoint.rules.ts";
import { standInMessages } from "./stand-in.messages.ts";

/** A seat for which the viewer may name a stand-in, until the viewer's own term ends. */
export type CoveredSeat = Seat & {
  readonly actingSeat: PersonRole;
  readonly until?: LocalDate | undefined;
};

/** A voting seat has one ballot, so its deputy is named for each session instead. */
const coveredRoles: readonly RoleName[] = ["officer", "reviewer", "desk", "chairman"];

/**
 * Lists the viewer's own seats, and for an administrator also the desk's and the chairman's, whose holder may already
 * be away. A stand-in cannot name another.
 */
export function listCoveredSeats(seats: readonly PersonRole[]): CoveredSeat[] {
  const own = seats
    .filter(({ role, isStandIn }) => coveredRoles.includes(role) && !isStandIn)
    .map((seat) => ({
      role: seat.role,
      organisationId: seat.organisationId,
      until: seat.until,
      actingSeat: seat,
    }));
  const actingSeat = seats.find(({ role }) => role === "administrator");
  if (!actingSeat) return own;
  const others = (["desk", "chairman"] as const)
    .filter((role) => own.every((seat) => seat.role !== role))
    .map((role) => ({ role, organisationId: nationalAllianceId, actingSeat }));
  return [...own, ...others];
}

export function standInForm(
  language: Language,
  seats: readonly (CoveredSeat & { readonly label: string })[],
  today: LocalDate,
) {
  const messages = standInMessages[language];
  return defineForm(
    language,
    {
      seat: field.oneOf(seats, (seat) => ({ value: seatKey(seat), label: seat.label }), { label: messages.seat }),
      name: field.personName({ label: messages.name, maxChars: 120 }),
      email: field.email({ label: messages.email }),
      phone: holderPhoneField(language),
      from: field.date({ label: messages.from, min: today }),
      until: field.date({ label: messages.until, min: today }),
    },
    ({ from, until }) => {
      if (from === undefined || until === undefined) return {};
      if (until < from) return { until: messages.errors.order };
      const days = (Date.parse(until) - Date.parse(from)) / 86_400_000 + 1;
      return days > maxStandInDays ? { until: messages.errors.long(maxStandInDays) } : {};
    },
  );
}

export type Absence = { readonly from: LocalDate; readonly until: LocalDate };

/** A seat never starts retroactively, so an approval on `day` gives only the days that remain. */
export const remainingAbsence = ({ from, until }: Absence, day: LocalDate): Absence => ({
  from: from > day ? from : day,
  until,
});

export const describeStandIn = (name: string, seatLabel: string, absence: Absence, language: Language): string =>
  `${name} (${seatLabel}): ${describeAbsence(absence, language)}`;

export const describeAbsence = (
  { from, until = from }: Pick<PersonRole, "from" | "until">,
  language: Language,
): string => `${formatLongDate(from, language)} – ${formatLongDate(until, language)}`;

/** Names one term on its button. */
export const toTermKey = (term: PersonRole): string =>
  [seatKey(term), term.personId, term.from, term.until ?? ""].join(" ");

export function parseSeatOfTermKey(termKey: string): Seat | undefined {
  const [role, organisationId] = termKey.split(/[@ ]/u);
  return Seat.safeParse({ role, organisationId }).data;
}

export const standInRow = (
  absence: Absence,
  language: Language,
): { readonly label: string; readonly value: string } => ({
  label: standInMessages[language].dates,
  value: describeAbsence(absence, language),
});
