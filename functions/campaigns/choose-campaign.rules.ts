import { Line, LocalDate } from "../../schemas/primitives.ts";
import type { Campaign } from "../../schemas/registry.ts";
import { slugOf } from "../../schemas/values/plain-text.ts";

const newCampaign = ["campaignName", "campaignFrom", "campaignUntil"] as const;

/** A field by which a campaign is chosen or named. */
export type CampaignField = "campaign" | (typeof newCampaign)[number];

/** The fields as they were filled in; `campaign` is the id of a known one, or `new`. */
export type CampaignForm = Readonly<Record<CampaignField, string>>;

/** Takes the fields out of what was posted. */
export const typedCampaign = (form: URLSearchParams): CampaignForm => ({
  campaign: form.get("campaign") ?? "",
  campaignName: form.get("campaignName") ?? "",
  campaignFrom: form.get("campaignFrom") ?? "",
  campaignUntil: form.get("campaignUntil") ?? "",
});

/** The fields with a campaign chosen, or a new one still to be named. */
export const campaignForm = (campaign = "new"): CampaignForm => ({
  campaign,
  campaignName: "",
  campaignFrom: "",
  campaignUntil: "",
});

/** A day as somebody typed it. */
export const dayIn = (text: string): LocalDate | undefined => LocalDate.safeParse(text).data;

/** The campaign that was chosen among the known ones, or the new one that was named. */
export const campaignIn = (
  typed: CampaignForm,
  campaigns: readonly Campaign[],
): Campaign | undefined => {
  if (typed.campaign !== "new") return campaigns.find(({ id }) => id === typed.campaign);
  const name = Line.parse(typed.campaignName);
  const [from, until] = [dayIn(typed.campaignFrom), dayIn(typed.campaignUntil)];
  const id = slugOf(name);
  if (id === "" || !from || !until || until < from || isTaken(typed, campaigns)) return undefined;
  return { id, name, from, until };
};

/** Whether a known campaign of other days has the name that was typed; the same form may come twice. */
const isTaken = (typed: CampaignForm, campaigns: readonly Campaign[]): boolean => {
  const id = slugOf(Line.parse(typed.campaignName));
  const known = campaigns.find((one) => one.id === id);
  return (
    known !== undefined &&
    (known.from !== typed.campaignFrom || known.until !== typed.campaignUntil)
  );
};

/** The fields that keep a campaign from being known. */
export const campaignErrors = (
  typed: CampaignForm,
  campaigns: readonly Campaign[],
): readonly CampaignField[] => {
  if (typed.campaign !== "new") return ["campaign"];
  const until = dayIn(typed.campaignUntil);
  const named = slugOf(Line.parse(typed.campaignName)) !== "" && !isTaken(typed, campaigns);
  return [
    ...(named ? [] : (["campaignName"] as const)),
    ...(dayIn(typed.campaignFrom) ? [] : (["campaignFrom"] as const)),
    ...(until && until >= typed.campaignFrom ? [] : (["campaignUntil"] as const)),
  ];
};
