import type { MissingPledgeObstacle } from "#functions/campaigns/pledge.rules.ts";
import {
  type Award,
  getAward,
  type AwardCode,
  type NomineeKind,
  areRivalCertificates,
  grantedAs,
} from "#schemas/catalogue/awards.ts";
import type { FactName } from "#schemas/nominations/assisted-writing.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Campaign, Organisation, PastAward, Season } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";
import type { CompetenceObstacle } from "./competence.rules.ts";
import type { FirstDossier } from "./duplicates.rules.ts";

/** A reason why a nomination cannot be started or submitted. */
export type NominationObstacle =
  | { readonly kind: "season-not-open"; readonly opens: LocalDate }
  | { readonly kind: "season-closed"; readonly closes: LocalDate }
  | { readonly kind: "campaign-not-in-force"; readonly until?: LocalDate }
  | { readonly kind: "award-not-offered" }
  | { readonly kind: "award-not-for-kind"; readonly nominee: NomineeKind }
  | { readonly kind: "granted-before"; readonly year: number }
  /** The prerequisite award is not on record for these years. */
  | { readonly kind: "years-missing"; readonly award: string; readonly years: readonly number[] }
  /** The nominee is already nominated for another certificate of merit for the same achievement. */
  | { readonly kind: "merit-put-forward"; readonly award: AwardCode }
  /** The nominee already has a submitted dossier within the award's scope. */
  | ({ readonly kind: "duplicate" } & FirstDossier)
  /** One of the listed earlier awards has since been revoked. */
  | { readonly kind: "award-revoked"; readonly line: string; readonly decision: string }
  /** One of them came from a record that has since been refused, withdrawn or corrected. */
  | { readonly kind: "award-voided"; readonly line: string }
  | { readonly kind: "unit-ended"; readonly until: LocalDate }
  | MissingPledgeObstacle
  | CompetenceObstacle
  /** The cooperative's request to be listed is unconfirmed or was refused. */
  | { readonly kind: "unit-unconfirmed"; readonly province: string; readonly refused: boolean }
  /**
   * The dossier was written on the cooperative's behalf, and its current content is not fully
   * confirmed.
   */
  | { readonly kind: "facts-unconfirmed"; readonly facts: readonly FactName[] };

export type EligibilityInput = {
  readonly season: Pick<Season, "allianceId" | "opens" | "closes" | "awards" | "year" | "removed">;
  readonly campaign: Pick<Campaign, "from" | "until"> | undefined;
  readonly award: AwardCode;
  readonly nominee: { readonly kind: NomineeKind };
  /** The nominee's past awards under all its names; undefined while no nominee is chosen. */
  readonly pastAwards: readonly PastAward[] | undefined;
  /** Awards for which the nominee has already been submitted this season. */
  readonly submittedAwards?: readonly AwardCode[];
  /** What `findLastDay` gives, if that may be after the season closes. */
  readonly lastDay?: LocalDate;
};

/** Returns the season and award obstacles to a proposed nomination on a day; empty if it is eligible. */
export const checkEligibility = (input: EligibilityInput, day: LocalDate): readonly NominationObstacle[] => [
  ...seasonObstacles(input, day),
  ...awardObstacles(input),
];

/** Returns an obstacle if an organisation has ceased to exist by the given day. */
export const unitObstacles = ({ until }: Pick<Organisation, "until">, day: LocalDate): readonly NominationObstacle[] =>
  until !== undefined && until < day ? [{ kind: "unit-ended", until }] : [];

/** Returns the reasons why a season accepts no nominations on a day, whatever the award or nominee. */
export function seasonObstacles(
  { season, campaign, lastDay = season.closes }: Pick<EligibilityInput, "season" | "campaign" | "lastDay">,
  day: LocalDate,
): readonly NominationObstacle[] {
  const until = campaign?.until;
  // A campaign that ended with its season is no second obstacle, or a finished draft would count as unfinished.
  const campaignDay = day > lastDay ? lastDay : day;
  return [
    ...(season.removed ? [{ kind: "award-not-offered" } as const] : []),
    ...(day < season.opens ? [{ kind: "season-not-open", opens: season.opens } as const] : []),
    ...(day > lastDay ? [{ kind: "season-closed", closes: season.closes } as const] : []),
    ...(season.allianceId !== undefined || (campaign !== undefined && isInForce(campaign, campaignDay))
      ? []
      : [{ kind: "campaign-not-in-force", ...(until !== undefined && { until }) } as const]),
  ];
}

function awardObstacles({
  season,
  award,
  nominee,
  pastAwards,
  submittedAwards = [],
}: EligibilityInput): readonly NominationObstacle[] {
  const rule = getAward(award);
  const validAwards = pastAwards?.filter(({ revokedBy }) => revokedBy === undefined);
  const earlierGrant = rule.once ? validAwards?.find((past) => past.award === grantedAs(award)) : undefined;
  return [
    ...(season.awards.includes(award) ? [] : [{ kind: "award-not-offered" } as const]),
    ...(rule.for.includes(nominee.kind) ? [] : [{ kind: "award-not-for-kind", nominee: nominee.kind } as const]),
    ...(earlierGrant ? [{ kind: "granted-before", year: earlierGrant.year } as const] : []),
    ...(validAwards ? findMissingYears(rule.follows, validAwards, season.year) : []),
    ...certificateObstacles(award, submittedAwards),
  ];
}

export function certificateObstacles(
  award: AwardCode,
  submittedAwards: readonly AwardCode[],
): readonly NominationObstacle[] {
  const conflicting = submittedAwards.find((submitted) => areRivalCertificates(submitted, award));
  return conflicting === undefined ? [] : [{ kind: "merit-put-forward", award: conflicting }];
}

type History = readonly Pick<PastAward, "award" | "year">[];

/**
 * Lists the runs of years in which a prerequisite award may be held, the most complete first. A season covers its own
 * year or the one before, and that year's title may be granted at the same time, so a run may end in any of the last
 * three years.
 */
function listRuns({ award, years }: NonNullable<Award["follows"]>, validAwards: History, season: number) {
  const awardedYears = new Set(validAwards.flatMap((past) => (past.award === award ? [past.year] : [])));
  return [season - 1, season, season - 2]
    .map((end) => Array.from({ length: years }, (_, index) => end - years + 1 + index))
    .map((run) => ({ run, missing: run.filter((year) => !awardedYears.has(year)) }))
    .toSorted((a, b) => a.missing.length - b.missing.length);
}

function findMissingYears(
  follows: Award["follows"],
  validAwards: History,
  season: number,
): readonly NominationObstacle[] {
  if (!follows) return [];
  const years = listRuns(follows, validAwards, season)[0]?.missing ?? [];
  return years.length === 0 ? [] : [{ kind: "years-missing", award: follows.award, years }];
}

/** Returns the year of another grant of an award, if it rests on some of the titles that this one needs. */
export function findReusingYear(award: AwardCode, validAwards: History, season: number): number | undefined {
  const { follows } = getAward(award);
  if (!follows) return undefined;
  const complete = listRuns(follows, validAwards, season).filter(({ missing }) => missing.length === 0);
  return validAwards.find((past) => {
    if (past.award !== award || past.year === season || complete.length === 0) return false;
    const used = listRuns(follows, validAwards, past.year)[0]?.run ?? [];
    return complete.every(({ run }) => run.some((year) => used.includes(year)));
  })?.year;
}

export const offersAward = ({ awards, removed }: Pick<Season, "awards" | "removed">, award: string): boolean =>
  !removed && awards.includes(award);
