import type { Language } from "../../schemas/primitives.ts";
import type { Campaign } from "../../schemas/registry.ts";
import { RadioGroup } from "../platform/components/choices.tsx";
import { type FieldError, TextField } from "../platform/components/field.tsx";
import type { CampaignForm } from "./choose-campaign.rules.ts";
import { campaignWords } from "./choose-campaign.messages.ts";

type Props = {
  readonly language: Language;
  readonly campaigns: readonly Campaign[];
  readonly form: CampaignForm;
  readonly mistakes: readonly FieldError[];
};

/** One of the campaigns that are known, or a new one with its name and days. */
export const ChooseCampaign = ({ language, campaigns, form, mistakes }: Props) => {
  const words = campaignWords[language];
  const field = (name: keyof CampaignForm) => ({
    language,
    name,
    label: words[name],
    errors: mistakes,
    value: form[name],
  });
  return (
    <RadioGroup
      {...field("campaign")}
      options={[
        ...campaigns.map(({ id, name }) => ({ value: id, label: name })),
        {
          value: "new",
          label: campaigns.length > 0 ? words.otherCampaign : words.newCampaign,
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
