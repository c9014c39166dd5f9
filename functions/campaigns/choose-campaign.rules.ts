import { Line, LocalDate } from "../../schemas/primitives.ts";
import type { Campaign } from "../../schemas/registry.ts";
import { slugify } from "../../schemas/values/normalise-text.ts";

const newCampaignFields = ["campaignName", "campaignFrom", "campaignUntil"] as const;

/** Name of a form field used to choose or create a campaign. */
export type CampaignField = "campaign" | (typeof newCampaignFields)[number];

/** Raw input of the campaign fields. `campaign` is the id of an existing campaign, or `new`. */
export type CampaignForm = Readonly<Record<CampaignField, string>>;

/** Reads the campaign fields from a posted form, without validating them. */
export const readCampaignForm = (form: URLSearchParams): CampaignForm => ({
  campaign: form.get("campaign") ?? "",
  campaignName: form.get("campaignName") ?? "",
  campaignFrom: form.get("campaignFrom") ?? "",
  campaignUntil: form.get("campaignUntil") ?? "",
});

/**
 * Returns the campaign fields with the given campaign selected (by default a new one) and the rest
 * empty.
 */
export const initialCampaignForm = (campaign = "new"): CampaignForm => ({
  campaign,
  campaignName: "",
  campaignFrom: "",
  campaignUntil: "",
});

/** Parses a `YYYY-MM-DD` date from form input. Returns undefined if it is invalid. */
export const parseDateInput = (text: string): LocalDate | undefined =>
  LocalDate.safeParse(text).data;

/**
 * Returns the existing campaign that the form selects, or the new one that it describes. Returns
 * undefined if the input is invalid.
 */
export const resolveCampaign = (
  formInput: CampaignForm,
  campaigns: readonly Campaign[],
): Campaign | undefined => {
  if (formInput.campaign !== "new") return campaigns.find(({ id }) => id === formInput.campaign);
  const name = Line.parse(formInput.campaignName);
  const [from, until] = [
    parseDateInput(formInput.campaignFrom),
    parseDateInput(formInput.campaignUntil),
  ];
  const id = slugify(name);
  if (id === "" || !from || !until || until < from || isNameTaken(formInput, campaigns))
    return undefined;
  return { id, name, from, until };
};

/**
 * Returns whether an existing campaign has the entered name but different dates. Identical dates
 * are allowed, because the form may be submitted twice.
 */
const isNameTaken = (formInput: CampaignForm, campaigns: readonly Campaign[]): boolean => {
  const id = slugify(Line.parse(formInput.campaignName));
  const existing = campaigns.find((campaign) => campaign.id === id);
  return (
    existing !== undefined &&
    (existing.from !== formInput.campaignFrom || existing.until !== formInput.campaignUntil)
  );
};

/** Lists the fields at fault when `resolveCampaign` returned no campaign. */
export const invalidCampaignFields = (
  formInput: CampaignForm,
  campaigns: readonly Campaign[],
): readonly CampaignField[] => {
  if (formInput.campaign !== "new") return ["campaign"];
  const until = parseDateInput(formInput.campaignUntil);
  const hasValidName =
    slugify(Line.parse(formInput.campaignName)) !== "" && !isNameTaken(formInput, campaigns);
  return [
    ...(hasValidName ? [] : (["campaignName"] as const)),
    ...(parseDateInput(formInput.campaignFrom) ? [] : (["campaignFrom"] as const)),
    ...(until && until >= formInput.campaignFrom ? [] : (["campaignUntil"] as const)),
  ];
};
