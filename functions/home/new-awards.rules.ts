import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";

const newForDays = 30;

/** Selects a unit's recent national awards, latest first. */
export const selectNewAwards = (owned: readonly ListedNomination[], now: Instant): ListedNomination[] =>
  owned
    .filter(({ ending, since }) => ending === "decided" && addSeconds(since, newForDays * 86_400) > now)
    .filter((one) => awardStanding(one).state === "held")
    .toSorted((a, b) => b.since.localeCompare(a.since));
