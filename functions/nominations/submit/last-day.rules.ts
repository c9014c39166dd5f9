import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findLastDay } from "../achievement-report/assisted-writing/paper-copy.rules.ts";

/** A returned dossier has two last days: the one on which it is due, and the one on which it lapses. */
export function isLastDay(nomination: Nomination, season: Season, now: Instant): boolean {
  const { state, award, writing } = nomination;
  const today = toLocalDate(now);
  if (state === "draft") return today === findLastDay(season, award, writing !== undefined);

  const { due, lapsesAt } = nominationDeadline(nomination, now) ?? {};
  return [due, lapsesAt].some((end) => end !== undefined && toLocalDate(end) === today);
}
