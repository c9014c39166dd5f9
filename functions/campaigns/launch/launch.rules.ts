import { field } from "#functions/platform/forms/field.rules.ts";
import { type FieldInput, defineForm } from "#functions/platform/forms/form.rules.ts";
import type { LocalDate, Language } from "#schemas/primitives.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { defaultCampaignName } from "../choose-campaign.messages.ts";
import { resolveCampaign, campaignFields, checkNewCampaign } from "../choose-campaign.rules.ts";
import { launchMessages } from "./launch.messages.ts";

/** From October, the form suggests the following year. */
const nextYearFromMonth = 10;

export function suggestRegistrationYear(today: LocalDate): number {
  const [year = 0, month = 0] = today.split("-").map(Number);
  return month >= nextYearFromMonth ? year + 1 : year;
}

/** The suggested deadline leaves units at least two weeks. */
const minRegistrationDays = 14;

/**
 * Returns the default launch form: the year to register for as of `today`, with a deadline of 28 February or two weeks
 * from today, whichever is later.
 */
export function defaultLaunchForm(
  { campaigns, seasons }: { readonly campaigns: readonly Campaign[]; readonly seasons: readonly Season[] },
  pledge: string,
  today: LocalDate,
  askedYear: string | null,
): FieldInput {
  const year = Math.max(suggestRegistrationYear(today), /^2\d{3}$/u.test(askedYear ?? "") ? Number(askedYear) : 0);
  const earliestDeadline = new Date(Date.parse(today) + minRegistrationDays * 86_400_000).toISOString().slice(0, 10);
  const usualDeadline = `${year}-02-28`;
  const until = usualDeadline > earliestDeadline ? usualDeadline : earliestDeadline;

  const inForce = campaigns.filter((campaign) => isInForce(campaign, until));
  // Only a pledge under the season's own campaign is checked.
  const ofSeason = inForce.find(({ id }) =>
    seasons.some((one) => one.year === year && one.kind === "annual" && one.campaignId === id),
  );
  const campaign = ofSeason ?? inForce.find((one) => !belongsToEarlierYear(one, year, seasons));

  return {
    year: String(year),
    until,
    pledge,
    campaign: campaign?.id ?? "new",
    ...(!campaign && {
      campaignName: defaultCampaignName(year),
      campaignFrom: `${year}-01-01`,
      campaignUntil: `${year}-12-31`,
    }),
  };
}

/** Last year's campaign runs into this year only to cover the season that judges it. */
function belongsToEarlierYear(campaign: Campaign, year: number, seasons: readonly Season[]): boolean {
  const hasEarlierSeason = seasons.some((season) => season.campaignId === campaign.id && season.year < year);
  return hasEarlierSeason && !isInForce(campaign, `${year}-12-31`);
}

/** Returns the launch form prefilled from an open campaign year, for extending its deadline. */
export const toLaunchForm = ({ year, until, pledge, campaignId }: CampaignYear): FieldInput => ({
  year: String(year),
  until,
  pledge,
  campaign: campaignId,
});

/** The form that opens a campaign's registration for a year, or extends its deadline. */
export function launchForm(language: Language, campaigns: readonly Campaign[], today: LocalDate) {
  const messages = launchMessages[language];
  const { errors } = messages;
  return defineForm(
    language,
    {
      ...campaignFields(language, campaigns),
      year: field.year({ label: messages.year }),
      until: field.date({
        label: messages.until,
        hint: messages.untilHint,
        error: errors.until,
        min: today,
      }),
      pledge: field.prose({
        label: messages.pledge,
        hint: messages.pledgeHint,
        error: errors.pledge,
        maxChars: 3000,
        rows: 8,
      }),
    },
    (values) => {
      const { year, until } = values;
      const campaign = resolveCampaign(values, campaigns);
      return {
        ...checkNewCampaign(language, values, campaigns),
        campaign: campaign && until !== undefined && !isInForce(campaign, until) && errors.expired,
        until: year !== undefined && until !== undefined && until > `${year}-12-31` && errors.until,
      };
    },
  );
}
