import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision } from "#schemas/decision.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import type { SeatEvent, SeatLogHead } from "#schemas/registry/seat-change.ts";
import { type LoggedSeat, seatsInLog } from "#schemas/rules/registry/seat-log.rules.ts";
import { findChainBreak } from "#schemas/values/audit-chain.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { withCount } from "#schemas/values/plural.ts";
import { findUnapprovedAddresses } from "./approved-addresses.rules.ts";
import { listDifferences } from "./differences.rules.ts";

/** The entries of the seat change log, with the separately stored head that they must lead to. */
export type SeatLog = { readonly events: readonly SeatEvent[]; readonly end: SeatLogHead };

/** Verifies the seat log's hash chain and compares today's holders of decision-making seats with it. */
export function checkSeats(
  { events, end }: SeatLog,
  held: readonly LoggedSeat[],
  today: LocalDate,
  sha256: (text: string) => string,
): VerificationCheck[] {
  const broken = findChainBreak(events, sha256);
  const logged = seatsInLog(events).filter((seat) => isInForce(seat, today));
  return [
    {
      checked: `Log of roles: ${withCount(events.length, "entry", "entries")}, each hash recomputed from the previous one, up to the separately stored head.`,
      differences: [
        ...(broken === undefined ? [] : [`the log breaks at entry ${broken}`]),
        ...listDifferences([
          { what: "entries", recorded: end.version, found: events.length },
          {
            what: "end of the log",
            recorded: events.length === 0 ? undefined : end.chainHead,
            found: events.at(-1)?.hash,
          },
        ]),
      ],
    },
    {
      checked: `Decision-making roles: ${withCount(held.length, "is", "are")} held today; holders compared with the log, and email addresses with the log and their approvals.`,
      differences: [
        ...listSeatsNotIn(held, logged).map((seat) => `${seat}: held, but not in the log`),
        ...listSeatsNotIn(logged, held).map((seat) => `${seat}: in the log, but not held`),
        ...findUnapprovedAddresses(events, today).map(
          (seat) => `${formatSeatLabel(seat)}: the approved address is ${seat.approvedEmail}`,
        ),
      ],
    },
  ];
}

function listSeatsNotIn(seats: readonly LoggedSeat[], others: readonly LoggedSeat[]): string[] {
  const otherLabels = new Set(others.map(formatSeatLabel));
  return seats.map(formatSeatLabel).filter((seat) => !otherLabels.has(seat));
}

const formatSeatLabel = ({ role, organisationId, personId, email }: LoggedSeat): string =>
  `${role} of ${organisationId}, ${personId} (${email})`;

/**
 * Checks that a decision's signer held the signing seat on the day of signing. A seat handed over during a day is
 * logged as held until the day before, so that is accepted too.
 */
export function checkSigner({ approval }: Decision, { events }: SeatLog, signingSeat: Seat): VerificationCheck[] {
  if (!approval || events.length === 0) return [];
  const day = toLocalDate(approval.at);
  const dayBefore = new Date(Date.parse(day) - 86_400_000).toISOString().slice(0, 10);
  const held = seatsInLog(events).some(
    ({ role, organisationId, personId, from, until }) =>
      role === signingSeat.role &&
      organisationId === signingSeat.organisationId &&
      personId === approval.personId &&
      from <= day &&
      (until === undefined || until >= dayBefore),
  );
  return [
    {
      checked: `Signer: ${approval.name} held the signing role on ${day}, according to the log of roles.`,
      differences: held ? [] : [`${approval.personId} did not hold the role according to the log`],
    },
  ];
}
