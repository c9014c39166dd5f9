import type { FieldInput } from "#functions/platform/forms/form.rules.ts";
import { nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";
import { firstSeasonName } from "./season.messages.ts";
import { canCoverSeason, pledgeSetting, suggestCampaign, suggestLastDay } from "./season.rules.ts";

/** Returns the default form for the very first season. */
export function firstSeasonForm(year: number, today: LocalDate): FieldInput {
  const closes = suggestLastDay(today);
  return {
    kind: "annual",
    name: firstSeasonName(year),
    year: String(year),
    opens: today,
    closes,
    campaign: "new",
    ...suggestCampaign(year, closes, today),
    flags: "3",
    published: "10",
    pledge: "required",
    awards: nationalAwardCodes,
  };
}

/**
 * Returns the season form prefilled from an earlier season, shifted by one year. If its campaign ends too early, a new
 * one is suggested.
 */
export function nextSeasonForm(previous: Season, campaigns: readonly Campaign[]): FieldInput {
  const year = previous.year + 1;
  const closes = yearLater(previous.closes);
  const campaign = campaigns.find(({ id }) => id === previous.campaignId);
  const endedCampaign = campaign && !canCoverSeason(campaign, { year, closes }) ? campaign : undefined;
  const withNextYear = (name: string) => name.replaceAll(String(previous.year), String(year));
  return {
    kind: previous.kind,
    name: withNextYear(previous.name),
    year: String(year),
    opens: yearLater(previous.opens),
    closes,
    ...(previous.councilMeets !== undefined && { councilMeets: yearLater(previous.councilMeets) }),
    campaign: endedCampaign ? "new" : previous.campaignId,
    ...(endedCampaign && {
      // A name without a year would duplicate that of the ended campaign.
      campaignName: withNextYear(endedCampaign.name) === endedCampaign.name ? "" : withNextYear(endedCampaign.name),
      campaignFrom: yearLater(endedCampaign.from),
      campaignUntil: suggestCampaignEnd(endedCampaign, year, closes),
    }),
    flags: String(previous.flagsPerCluster),
    awards: previous.awards,
    published: String(previous.daysPublished ?? ""),
    pledge: pledgeSetting(previous),
  };
}

/**
 * Moves a campaign's own end on by a year. One that ended with its season gets the rest of the judged year, so that the
 * new season's last day can still move.
 */
function suggestCampaignEnd({ until }: Campaign, year: number, closes: LocalDate): LocalDate {
  if (until !== undefined && yearLater(until) > closes) return yearLater(until);

  const yearEnd = `${year}-12-31`;
  return yearEnd > closes ? yearEnd : closes;
}

/** The year after a leap year has no 29 February. */
const yearLater = (day: LocalDate): LocalDate =>
  `${Number(day.slice(0, 4)) + 1}${day.slice(4).replace("-02-29", "-02-28")}`;
