import {
  type Award,
  awardOf,
  type AwardCode,
  type NomineeKind,
} from "../../../schemas/catalogue/awards.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { FactName } from "../../../schemas/writing.ts";
import type { Campaign, Organisation, PastAward, Season } from "../../../schemas/registry.ts";
import type { NotPledged } from "../../campaigns/pledge.rules.ts";
import { inForce } from "../../../schemas/values/dates.ts";

/** Why somebody cannot be nominated like this. */
export type Obstacle =
  | { readonly kind: "season-not-open"; readonly opens: LocalDate }
  | { readonly kind: "season-closed"; readonly closes: LocalDate }
  | { readonly kind: "campaign-not-in-force"; readonly until?: LocalDate }
  | { readonly kind: "award-not-offered" }
  | { readonly kind: "award-not-for-kind"; readonly nominee: NomineeKind }
  | { readonly kind: "granted-before"; readonly year: number }
  /** The award before it is not on record for these years. */
  | { readonly kind: "years-missing"; readonly award: string; readonly years: readonly number[] }
  /** For the same achievement the nominee is put forward for another certificate of merit. */
  | { readonly kind: "merit-put-forward"; readonly award: AwardCode }
  /** Among the earlier awards stands one that was taken back since. */
  | { readonly kind: "award-revoked"; readonly line: string; readonly decision: string }
  | { readonly kind: "unit-ended"; readonly until: LocalDate }
  | NotPledged
  /** Nobody has confirmed yet that there is such a cooperative, or somebody refused to. */
  | { readonly kind: "unit-unconfirmed"; readonly province: string; readonly refused: boolean }
  /** Somebody wrote it for the cooperative, which has not confirmed everything as it is now. */
  | { readonly kind: "facts-unconfirmed"; readonly facts: readonly FactName[] };

/** What is proposed, and what is known about it. */
export type Proposal = {
  readonly season: Pick<Season, "opens" | "closes" | "awards" | "year">;
  readonly campaign: Pick<Campaign, "from" | "until"> | undefined;
  readonly award: AwardCode;
  readonly nominee: { readonly kind: NomineeKind };
  /** Of the nominee, under every name that it had; undefined as long as it may be anybody. */
  readonly pastAwards: readonly PastAward[] | undefined;
  /** For what the nominee was sent in already in this season. */
  readonly sentIn?: readonly AwardCode[];
};

/** Everything that stands against a proposal on a day; nothing when it may go ahead. */
export const eligibility = (proposal: Proposal, day: LocalDate): readonly Obstacle[] => [
  ...seasonObstacles(proposal, day),
  ...awardObstacles(proposal),
];

/** Whether an organisation still nominates on a day: one that has ended does not. */
export const unitObstacles = (
  { until }: Pick<Organisation, "until">,
  day: LocalDate,
): readonly Obstacle[] =>
  until !== undefined && until < day ? [{ kind: "unit-ended", until }] : [];

/** Whether a season takes nominations on a day; so before any award or nominee is chosen. */
export const seasonObstacles = (
  { season, campaign }: Pick<Proposal, "season" | "campaign">,
  day: LocalDate,
): readonly Obstacle[] => {
  const until = campaign?.until;
  return [
    ...(day < season.opens ? [{ kind: "season-not-open", opens: season.opens } as const] : []),
    ...(day > season.closes ? [{ kind: "season-closed", closes: season.closes } as const] : []),
    ...(campaign !== undefined && inForce(campaign, day)
      ? []
      : [{ kind: "campaign-not-in-force", ...(until !== undefined && { until }) } as const]),
  ];
};

const awardObstacles = ({
  season,
  award,
  nominee,
  pastAwards,
  sentIn = [],
}: Proposal): readonly Obstacle[] => {
  const rule = awardOf(award);
  const standing = pastAwards?.filter(({ revokedBy }) => revokedBy === undefined);
  const granted = rule.once ? standing?.find((past) => past.award === award) : undefined;
  const other = sentIn.find((one) => one !== award && isForMerit(one) && isForMerit(award));
  return [
    ...(season.awards.includes(award) ? [] : [{ kind: "award-not-offered" } as const]),
    ...(rule.for.includes(nominee.kind)
      ? []
      : [{ kind: "award-not-for-kind", nominee: nominee.kind } as const]),
    ...(granted ? [{ kind: "granted-before", year: granted.year } as const] : []),
    ...(standing ? yearsMissing(rule.follows, standing, season.year) : []),
    ...(other === undefined ? [] : [{ kind: "merit-put-forward", award: other } as const]),
  ];
};

/** Certificates of merit reward one achievement, and each achievement is rewarded once. */
export const isForMerit = (award: AwardCode): boolean => {
  const { conferred } = awardOf(award);
  return conferred !== "title" && conferred.as === "Bằng khen";
};

/**
 * The years that are not on record, if some must be. A season looks back on its own year or the one before, and
 * the title of that year may be granted at the same time: the run may end in any of the last three.
 */
const yearsMissing = (
  follows: Award["follows"],
  standing: readonly PastAward[],
  season: number,
): readonly Obstacle[] => {
  if (!follows) return [];
  const { award } = follows;
  const had = new Set(standing.flatMap((past) => (past.award === award ? [past.year] : [])));
  const [fewest = []] = [season - 1, season, season - 2]
    .map((end) => Array.from({ length: follows.years }, (_, at) => end - follows.years + 1 + at))
    .map((run) => run.filter((year) => !had.has(year)))
    .toSorted((one, two) => one.length - two.length);
  return fewest.length === 0 ? [] : [{ kind: "years-missing", award, years: fewest }];
};
