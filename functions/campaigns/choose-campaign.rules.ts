import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import type { FieldMessages } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Campaign } from "#schemas/registry/registry.ts";
import { idForName } from "#schemas/values/normalise-text.ts";
import { campaignMessages } from "./choose-campaign.messages.ts";

/** The fields that choose a campaign or describe a new one. `campaign` is an id, or `new`. */
export function campaignFields(language: Language, campaigns: readonly Campaign[]) {
  const messages = campaignMessages[language];
  const { errors } = messages;
  const ifNew = <Value>(definition: FieldDefinition<Value>) => field.onlyIf("campaign", "new", definition);
  return {
    campaign: field.choice({
      label: messages.campaign,
      error: errors.campaign,
      options: [
        ...campaigns.map(({ id, name }) => ({ value: id, label: name })),
        {
          value: "new",
          label: campaigns.length > 0 ? messages.otherCampaign : messages.newCampaign,
        },
      ],
    }),
    campaignName: ifNew(field.name({ label: messages.campaignName, error: errors.campaignName, maxChars: 2000 })),
    campaignFrom: ifNew(field.date({ label: messages.campaignFrom, error: errors.campaignFrom })),
    campaignUntil: ifNew(field.date({ label: messages.campaignUntil, error: errors.campaignUntil })),
  };
}

export type CampaignFields = ReturnType<typeof campaignFields>;

export type CampaignValues = { readonly [Name in keyof CampaignFields]?: string | undefined };

/** Returns the campaign that the fields select or describe, or undefined if one is missing. */
export function resolveCampaign(
  { campaign, campaignName: name, campaignFrom: from, campaignUntil: until }: CampaignValues,
  campaigns: readonly Campaign[],
): Campaign | undefined {
  if (campaign !== "new") return campaigns.find(({ id }) => id === campaign);
  return name === undefined || from === undefined || until === undefined
    ? undefined
    : { id: idForName(name, campaigns), name, from, until };
}

/** For values that have passed the form's checks, which always name a campaign. */
export function getChosenCampaign(values: CampaignValues, campaigns: readonly Campaign[]): Campaign {
  const campaign = resolveCampaign(values, campaigns);
  if (!campaign) throw new TypeError("The campaign's fields were not validated");
  return campaign;
}

/**
 * Checks a new campaign's name and dates. The name of an existing campaign is allowed with its dates, because the form
 * may be submitted twice.
 */
export function checkNewCampaign(
  language: Language,
  { campaignName: name, campaignFrom: from, campaignUntil: until }: CampaignValues,
  campaigns: readonly Campaign[],
): FieldMessages<CampaignFields> {
  const { errors } = campaignMessages[language];
  const id = name === undefined ? undefined : idForName(name, campaigns);
  const isTaken = campaigns.some((other) => other.id === id && (other.from !== from || other.until !== until));
  return {
    campaignName: (id === "" || isTaken) && errors.campaignName,
    campaignUntil: from !== undefined && until !== undefined && until < from && errors.campaignUntil,
  };
}
