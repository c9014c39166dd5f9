import type { FieldInput } from "#functions/platform/forms/form.rules.ts";
import { getAward, isAwardCode } from "#schemas/catalogue/awards.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";

/** A season requires the pledge, but nobody's would be checked. `registered` is the campaign that has them. */
export type PledgeWarning = {
  readonly key: string;
  readonly registered: string | undefined;
  /**
   * A past year's registration can no longer be opened, so the field's hint is enough. The form still carries the key,
   * because a program that changes the suggested year posts only once.
   */
  readonly isOnlyHinted: boolean;
};

/** The hidden field that holds the key of the warning that a page showed. */
export const warnedFieldName = "warned";

/** `fixed` is the season being edited, whose kind and year are no fields. */
export function findPledgeWarning(
  input: URLSearchParams,
  years: readonly CampaignYear[],
  today: LocalDate,
  fixed?: Season,
): PledgeWarning | undefined {
  const { kind, year } = fixed ?? { kind: input.get("kind"), year: Number(input.get("year")) };
  const hasPledgedAward = input.getAll("awards").some((code) => isAwardCode(code) && getAward(code).pledged);
  if (kind !== "annual" || input.get("pledge") !== "required" || !hasPledgedAward) return undefined;
  const ofYear = years.filter((one) => one.year === year);
  if (ofYear.some(({ campaignId }) => campaignId === input.get("campaign"))) return undefined;

  const isOnlyHinted = ofYear.length === 0 && year < yearOf(today);
  return { key: ofYear[0]?.id ?? "none", registered: ofYear[0]?.name, isOnlyHinted };
}

/** A warning stops a form once. */
export const isWarningUnseen = (warning: PledgeWarning | undefined, posted: URLSearchParams): boolean =>
  warning !== undefined && !warning.isOnlyHinted && posted.get(warnedFieldName) !== warning.key;

export function withRegisteredCampaign(defaults: FieldInput, years: readonly CampaignYear[]): FieldInput {
  const ofYear = years.filter(({ year }) => String(year) === defaults["year"]);
  const registered = ofYear.find(({ campaignId }) => campaignId === defaults["campaign"]) ?? ofYear[0];
  return registered ? { ...defaults, campaign: registered.campaignId } : defaults;
}
