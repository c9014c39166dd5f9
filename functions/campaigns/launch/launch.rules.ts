import { type LocalDate, Prose } from "../../../schemas/primitives.ts";
import type { CampaignYear } from "../../../schemas/pledge.ts";
import type { Campaign } from "../../../schemas/registry.ts";
import { isInForce } from "../../../schemas/values/dates.ts";
import {
  invalidCampaignFields,
  type CampaignField,
  type CampaignForm,
  initialCampaignForm,
  resolveCampaign,
  parseDateInput,
  readCampaignForm,
} from "../choose-campaign.rules.ts";

type LaunchField = "pledge" | "until" | "year";

/** Raw input of the form that opens a campaign's registration. */
export type LaunchForm = Readonly<Record<LaunchField, string>> & CampaignForm;

/**
 * Validation error of the launch form. `taken`: the year is already open with another pledge text
 * or a later deadline. `no-clusters`: the year has no alliances to invite.
 */
export type LaunchError = {
  readonly field: CampaignField | LaunchField;
  readonly problem: CampaignField | LaunchField | "expired" | "no-clusters" | "taken";
};

/** Reads the campaign launch fields from a posted form, without validating them. */
export const readLaunchForm = (form: URLSearchParams): LaunchForm => ({
  year: form.get("year") ?? "",
  until: form.get("until") ?? "",
  pledge: form.get("pledge") ?? "",
  ...readCampaignForm(form),
});

/** From October, the form suggests the following year. */
const nextYearFromMonth = 10;

/** The suggested deadline leaves units at least two weeks. */
const minRegistrationDays = 14;

/**
 * Returns the default launch form: the year to register for as of `today`, with a deadline of 28
 * February or two weeks from today, whichever is later.
 */
export const defaultLaunchForm = (
  campaigns: readonly Campaign[],
  pledge: string,
  today: LocalDate,
): LaunchForm => {
  const [thisYear = 0, month = 0] = today.split("-").map(Number);
  const year = month >= nextYearFromMonth ? thisYear + 1 : thisYear;
  const earliestDeadline = new Date(Date.parse(today) + minRegistrationDays * 86_400_000)
    .toISOString()
    .slice(0, 10);
  const usualDeadline = `${year}-02-28`;
  return {
    year: String(year),
    until: usualDeadline > earliestDeadline ? usualDeadline : earliestDeadline,
    pledge,
    ...initialCampaignForm(campaigns.find((campaign) => isInForce(campaign, `${year}-01-01`))?.id),
  };
};

/** Returns the launch form prefilled from an open campaign year, for extending its deadline. */
export const toLaunchForm = ({ year, until, pledge, campaignId }: CampaignYear): LaunchForm => ({
  year: String(year),
  until,
  pledge,
  ...initialCampaignForm(campaignId),
});

type LaunchParseResult =
  | {
      readonly outcome: "complete";
      readonly year: Omit<CampaignYear, "id" | "openedAt">;
      readonly campaign: Campaign;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly LaunchError[] };

/**
 * Validates the launch form against the existing campaigns. Returns the campaign and its year, or
 * the errors.
 */
export const parseLaunchForm = (
  formInput: LaunchForm,
  campaigns: readonly Campaign[],
  today: LocalDate,
): LaunchParseResult => {
  const year = Number(formInput.year);
  const until = parseDateInput(formInput.until);
  const pledge = Prose.parse(formInput.pledge);
  const campaign = resolveCampaign(formInput, campaigns);
  const isValidYear = Number.isInteger(year) && year >= 2000 && year <= 2100;
  const invalidFields = [
    ...(campaign ? [] : invalidCampaignFields(formInput, campaigns)),
    !isValidYear && "year",
    (!until || until < today || until > `${formInput.year}-12-31`) && "until",
    (pledge === "" || pledge.length > 3000) && "pledge",
  ] as const;
  const errors: LaunchError[] = invalidFields.flatMap((field) =>
    field === false ? [] : [{ field, problem: field }],
  );
  if (campaign && until && !isInForce(campaign, until))
    errors.push({ field: "campaign", problem: "expired" });
  if (!campaign || !until || errors.length > 0) return { outcome: "incomplete", errors };
  const { id: campaignId, name } = campaign;
  return { outcome: "complete", campaign, year: { campaignId, name, year, until, pledge } };
};
