import type { Decision } from "../decision.ts";
import type { Nomination } from "../nomination.ts";
import type { LocalDate } from "../primitives.ts";
import type { Organisation } from "../registry.ts";
import { GrantSum, StageSum } from "../report-sums.ts";
import type { StageRecord } from "../stage.ts";
import { dayOf } from "../values/dates.ts";
import { workingDaysBetween } from "../values/working-days.ts";

/** The half of its year in which a day lies: `2021-H1`. */
const halfOf = (day: LocalDate): string =>
  `${day.slice(0, 4)}-H${Number(day.slice(5, 7)) <= 6 ? 1 : 2}`;

/**
 * What a decision adds to the sums of its half year, on the day that it gets its number. One that takes awards back
 * takes them off the half year in which they were granted; one that mends or changes words alters no count.
 */
export const grantSumsOf = (
  { award, seasonId, awardees, date, amends }: Decision,
  organisations: readonly Pick<Organisation, "id" | "kind">[],
): GrantSum[] => {
  const granted = amends ? amends.date : date;
  if (granted === undefined || (amends && amends.act !== "revoke")) return [];
  const byId = new Map(organisations.map((one) => [one.id, one]));
  const one = amends ? -1 : 1;
  return addedTogether(
    awardees.map(({ nominee, province }) => {
      const kind = byId.get(nominee.organisationId)?.kind;
      const national = kind === "unit" || kind === "national-alliance";
      return GrantSum.parse({
        half: halfOf(granted),
        seasonId,
        award,
        [nominee.kind]: one,
        ...(!national && { province }),
        ...(kind && { [kind]: one }),
      });
    }),
  );
};

const counts = [
  "collective",
  "individual",
  "cooperative",
  "cooperative-union",
  "credit-fund",
  "unit",
  "provincial-alliance",
  "national-alliance",
] as const;

/** Sums of the same half year, season, award and place as one. */
export const addedTogether = (sums: readonly GrantSum[]): GrantSum[] => {
  const all = new Map<string, GrantSum>();
  for (const sum of sums) {
    const known = all.get(placeOfGrant(sum));
    all.set(placeOfGrant(sum), known ? withCounts(sum, (name) => known[name] + sum[name]) : sum);
  }
  return [...all.values()];
};

/** A sum with other counts. */
export const withCounts = (
  sum: GrantSum,
  countOf: (name: (typeof counts)[number]) => number,
): GrantSum => ({
  ...sum,
  ...Object.fromEntries(counts.map((name) => [name, countOf(name)])),
});

/**
 * Names a sum of granted awards among all others, those of a year and of half a year together. A decision is numbered
 * in one transaction with its sums, which takes a hundred rows: more than there are provinces.
 */
export const placeOfGrant = ({ half, seasonId, award, province }: GrantSum): string =>
  `${half}#${seasonId}#${award}#${province ?? ""}`;

/** What the first answer to a stage adds to the sums of its half year; who withdrew or fell silent tells nothing. */
export const stageSumOf = (
  { allianceId }: Pick<Nomination, "allianceId">,
  { answer, answeredAt, due, escalations, kind, openedAt, stage }: StageRecord,
): StageSum | undefined => {
  if (!answer || answeredAt === undefined) return undefined;
  const { outcome } = answer;
  if (outcome === "withdrawn" || outcome === "lapsed") return undefined;
  const lacking = outcome === "returned" ? answer.reasons.map(({ slot = "text" }) => slot) : [];
  return StageSum.parse({
    half: halfOf(dayOf(answeredAt)),
    allianceId,
    stage: kind === "revision" ? "revision" : stage,
    [outcome]: 1,
    days: workingDaysBetween(openedAt, answeredAt),
    // Its workflow prolongs what is overdue, and counts how often.
    late: Number(escalations > 0 || answeredAt > due),
    ...Object.fromEntries(lacking.map((slot) => [slot, 1])),
  });
};
