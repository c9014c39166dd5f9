import { type AwardCode, getAward, nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { CampaignYear, CampaignYearKey, Pledge } from "#schemas/registry/pledge.ts";
import { type Season, type Organisation } from "#schemas/registry/registry.ts";
import { cooperativeKinds } from "#schemas/rules/award-history.rules.ts";
import { type OwnAlliance } from "#schemas/runtime/env.ts";

/**
 * Reason that a unit cannot be nominated: it has not signed the year's pledge. `state` says whether registration is
 * open, allowed late for this unit, or over.
 */
export type MissingPledgeObstacle = {
  readonly kind: "not-pledged";
  readonly year: CampaignYear;
  readonly unitId: string;
  readonly state: "late" | "open" | "over";
};

/**
 * Returns whether a unit can register, or change its registration, on `today`: `open` through the deadline, `late` if
 * it was admitted late and has not signed yet, otherwise `over`.
 */
export function registrationState(
  { until }: Pick<CampaignYear, "until">,
  pledge: Pick<Pledge, "late" | "signed"> | undefined,
  today: LocalDate,
): "late" | "open" | "over" {
  if (today <= until) return "open";
  return pledge?.late && !pledge.signed ? "late" : "over";
}

/**
 * Returns the campaign year whose pledge a unit must have signed to be nominated for an award, if its registration was
 * opened. Undefined unless the season is annual, and it and the award require a pledge.
 */
export const requiredPledgeYear = (
  { kind, campaignId, year, requiresPledge = true }: Pick<Season, "campaignId" | "kind" | "requiresPledge" | "year">,
  award: AwardCode,
): CampaignYearKey | undefined =>
  kind === "annual" && campaignId !== undefined && requiresPledge && getAward(award).pledged
    ? { campaignId, year }
    : undefined;

/** On the national system a pledge opens the way to national titles, so only the unit itself can make one. */
export const takesPaperPledge = ({ kind, province }: Organisation, own: OwnAlliance | undefined): boolean =>
  province === own?.province && cooperativeKinds.includes(kind);

/** Lists the titles that a unit can aim for. A province's flag is among them, although it needs no pledge. */
export const listPledgeTitles = ({ kind }: Pick<Organisation, "kind">): readonly AwardCode[] => [
  ...(cooperativeKinds.includes(kind) ? (["FLAG_PROVINCE"] as const) : []),
  ...nationalAwardCodes.filter((code) => getAward(code).pledged),
];
