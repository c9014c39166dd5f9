import type { Person, Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { loadTasks } from "../records/load-tasks.ts";
import { dailyDigestId } from "./daily-digest.mails.ts";
import { type DailyDigestDeps, sendDailyDigestNow } from "./send-daily-digest.ts";

/**
 * Emails a person the work of seats that she has just been given. That work is too old to be news in a later digest, so
 * she gets a second one if today's has left without it. Idempotent.
 */
export async function sendDailyDigestToNewHolder(
  deps: DailyDigestDeps,
  to: Person,
  newSeats: readonly Seat[],
): Promise<void> {
  const today = toLocalDate(deps.clock.now());
  const [todays] = await deps.mailRecords.findMany([dailyDigestId(to.id, today)]);
  if (!todays) {
    await sendDailyDigestNow(deps, to);
    return;
  }

  const untoldKeys = newSeats.map(seatKey).filter((key) => !todays.seatKeys?.includes(key));
  if (untoldKeys.length === 0 || !(await hasWorkAt(deps, to, untoldKeys))) return;

  const occasion = newSeats.map(({ role, organisationId }) => `${role}-${organisationId}`).join("-");
  await sendDailyDigestNow(deps, to, occasion);
}

async function hasWorkAt(deps: DailyDigestDeps, person: Person, seatKeys: readonly string[]): Promise<boolean> {
  const seats = await deps.registry.listSeatsByPerson(person.id, toLocalDate(deps.clock.now()));
  const { rows } = await loadTasks(deps, { person, seats }, { maxHiddenGroups: Infinity });
  return rows
    .flatMap(({ tasks }) => tasks.flatMap(({ responsible }) => responsible))
    .some((party) => "role" in party && seatKeys.includes(seatKey(party)));
}
