import type { Deps } from "#functions/ports/deps.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { Voter } from "#schemas/votes/session.ts";
import type { VoterChange } from "#schemas/votes/voter-change.ts";
import { findVoterChanges } from "./changed-voters.rules.ts";

const eventsPerPage = 500;
/** A proposal precedes its approval by up to five working days, which may span Tết. */
const proposalDays = 21;

export const startOfReview = (calledAt: Instant): Instant => addSeconds(calledAt, -seatRules.coolingOffDays * 86_400);

/** Loads the changes to a session's voters, by default those of one that is being called. */
export async function loadVoterChanges(
  deps: Pick<Deps, "clock" | "registry" | "seatChanges">,
  voters: readonly Voter[],
  since: Instant = startOfReview(deps.clock.now()),
): Promise<VoterChange[]> {
  const { registry } = deps;
  const organisationIds = [...new Set(voters.map(({ organisationId }) => organisationId))];
  const [log, ...terms] = await Promise.all([
    loadLogSince(deps, addSeconds(since, -proposalDays * 86_400)),
    ...organisationIds.map((id) => registry.listSeatsByOrganisation(id)),
  ]);
  const changes = findVoterChanges(voters, terms.flat(), log, toLocalDate(since));
  const authors = await registry.findPeople(changes.flatMap(({ byIds }) => byIds));
  return changes.map(({ byIds, ...change }) => ({
    ...change,
    by: byIds.map((id) => authors.find((author) => author.id === id)?.name ?? id),
  }));
}

export async function loadLogSince({ seatChanges }: Pick<Deps, "seatChanges">, since: Instant): Promise<SeatEvent[]> {
  const newestFirst: SeatEvent[] = [];
  let cursor: string | undefined;
  do {
    const { items, next } = await seatChanges.listEventPage(eventsPerPage, cursor);
    newestFirst.push(...items.filter(({ at }) => at >= since));
    cursor = items.some(({ at }) => at < since) ? undefined : next;
  } while (cursor !== undefined);
  return newestFirst.toReversed();
}
