import type { Nominated } from "../nomination.ts";
import type { Organisation, PastAward } from "../registry.ts";
import type { AwardSum, NominationSum } from "../report-sums.ts";

const counts = [
  "nominated",
  "ended",
  "firstTime",
  "cooperative",
  "chosen",
  "chosenFirstTime",
  "chosenCooperative",
  "scored",
  "ownPoints",
  "appraisedPoints",
] as const;

/** What changes in the sums when a nomination counts otherwise than before, or for the first time. */
export const sumsChanged = (before: Nominated | undefined, after: Nominated): NominationSum[] =>
  addedUp([sumOf(after), ...(before ? [taken(sumOf(before))] : [])]).filter((sum) =>
    counts.some((name) => sum[name] !== 0),
  );

/** The sums of nominations. */
export const sumsOf = (nominated: readonly Nominated[]): NominationSum[] =>
  addedUp(nominated.map(sumOf));

const sumOf = (nominated: Nominated): NominationSum => {
  const { seasonId, award, allianceId, ending, standing, ownScore, appraisedScore } = nominated;
  const scored = ownScore !== undefined && appraisedScore !== undefined;
  const firstTime = Number(standing?.firstTime === true);
  const cooperative = Number(standing?.cooperative === true);
  const chosen = Number(ending === "decided");
  return {
    seasonId,
    award,
    allianceId,
    nominated: 1,
    ended: Number(ending !== undefined),
    firstTime,
    cooperative,
    chosen,
    chosenFirstTime: chosen * firstTime,
    chosenCooperative: chosen * cooperative,
    scored: Number(scored),
    ownPoints: scored ? ownScore : 0,
    appraisedPoints: scored ? appraisedScore : 0,
  };
};

const taken = (sum: NominationSum): NominationSum => ({
  ...sum,
  ...Object.fromEntries(counts.map((name) => [name, -sum[name]])),
});

/** A sum of nothing, in the place of another. */
export const emptied = (sum: NominationSum): NominationSum => ({
  ...sum,
  ...Object.fromEntries(counts.map((name) => [name, 0])),
});

const addedUp = (sums: readonly NominationSum[]): NominationSum[] => {
  const all = new Map<string, NominationSum>();
  for (const sum of sums) {
    const key = `${sum.seasonId} ${sum.award} ${sum.allianceId}`;
    const known = all.get(key);
    const added =
      known && Object.fromEntries(counts.map((name) => [name, known[name] + sum[name]]));
    all.set(key, { ...sum, ...added });
  }
  return [...all.values()];
};

/** Whose award it is: the seat of the national alliance and of its units is no province of theirs. */
const awardSumOf = (
  { year, award }: Pick<PastAward, "award" | "year">,
  organisation: Pick<Organisation, "id" | "kind" | "province"> | undefined,
): AwardSum => {
  const sum = { year, award, awarded: 1 };
  if (!organisation) return sum;
  const { id, kind, province } = organisation;
  if (kind === "national-alliance" || kind === "unit") return sum;
  return kind === "provincial-alliance" ? { ...sum, allianceId: id } : { ...sum, province };
};

/** The sums of awards. */
export const awardSumsOf = (
  awards: readonly PastAward[],
  organisations: readonly Pick<Organisation, "id" | "kind" | "province">[],
): AwardSum[] => {
  const byId = new Map(organisations.map((one) => [one.id, one]));
  const all = new Map<string, AwardSum>();
  for (const award of awards) {
    const sum = awardSumOf(award, byId.get(award.organisationId));
    const key = placeOfSum(sum);
    all.set(key, { ...sum, awarded: (all.get(key)?.awarded ?? 0) + 1 });
  }
  return [...all.values()];
};

/** Names a sum of awards among all others. */
export const placeOfSum = ({
  year,
  award,
  province,
  allianceId,
}: Omit<AwardSum, "awarded">): string => `${year}#${award}#${allianceId ?? province ?? ""}`;
