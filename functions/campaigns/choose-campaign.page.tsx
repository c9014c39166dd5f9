import type { Language } from "../../schemas/primitives.ts";
import type { Campaign } from "../../schemas/registry.ts";
import { RadioGroup } from "../platform/components/choices.tsx";
import { type FieldError, TextField } from "../platform/components/field.tsx";
import type { CampaignForm } from "./choose-campaign.rules.ts";
import { campaignMessages } from "./choose-campaign.messages.ts";

type Props = {
  readonly language: Language;
  readonly campaigns: readonly Campaign[];
  readonly form: CampaignForm;
  readonly fieldErrors: readonly FieldError[];
};

/**
 * Renders the form fields for choosing an existing campaign or entering the name and dates of a new
 * one.
 */
export const ChooseCampaign = ({ language, campaigns, form, fieldErrors }: Props) => {
  const messages = campaignMessages[language];
  const field = (name: keyof CampaignForm) => ({
    language,
    name,
    label: messages[name],
    errors: fieldErrors,
    value: form[name],
  });
  return (
    <RadioGroup
      {...field("campaign")}
      options={[
        ...campaigns.map(({ id, name }) => ({ value: id, label: name })),
        {
          value: "new",
          label: campaigns.length > 0 ? messages.otherCampaign : messages.newCampaign,
          more: (
            <>
              <TextField {...field("campaignName")} maxlength={200} />
              <TextField {...field("campaignFrom")} type="date" width="medium" />
              <TextField {...field("campaignUntil")} type="date" width="medium" />
            </>
          ),
        },
      ]}
    />
  );
};
