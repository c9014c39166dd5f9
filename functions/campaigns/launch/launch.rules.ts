import { type LocalDate, Prose } from "../../../schemas/primitives.ts";
import type { CampaignYear } from "../../../schemas/pledge.ts";
import type { Campaign } from "../../../schemas/registry.ts";
import { inForce } from "../../../schemas/values/dates.ts";
import {
  campaignErrors,
  type CampaignField,
  type CampaignForm,
  campaignForm,
  campaignIn,
  dayIn,
  typedCampaign,
} from "../choose-campaign.rules.ts";

type Typed = "pledge" | "until" | "year";

/** The form as it was filled in. */
export type LaunchForm = Readonly<Record<Typed, string>> & CampaignForm;

/** What is wrong with a field; `taken` when the year is open otherwise, `no-clusters` when nobody would be asked. */
export type LaunchError = {
  readonly field: CampaignField | Typed;
  readonly problem: CampaignField | Typed | "expired" | "no-clusters" | "taken";
};

/** Takes the form's fields out of what was posted. */
export const typedLaunch = (form: URLSearchParams): LaunchForm => ({
  year: form.get("year") ?? "",
  until: form.get("until") ?? "",
  pledge: form.get("pledge") ?? "",
  ...typedCampaign(form),
});

/** From October on, people think of the year to come. */
const firstMonthForNext = 10;

/** Two weeks are the least that people need. */
const leastDays = 14;

/** A form for the year that people register for on a day, until the end of February or for two weeks. */
export const blankLaunch = (
  campaigns: readonly Campaign[],
  pledge: string,
  today: LocalDate,
): LaunchForm => {
  const [thisYear = 0, month = 0] = today.split("-").map(Number);
  const year = month >= firstMonthForNext ? thisYear + 1 : thisYear;
  const soon = new Date(Date.parse(today) + leastDays * 86_400_000).toISOString().slice(0, 10);
  const usual = `${year}-02-28`;
  return {
    year: String(year),
    until: usual > soon ? usual : soon,
    pledge,
    ...campaignForm(campaigns.find((one) => inForce(one, `${year}-01-01`))?.id),
  };
};

/** A form filled in with a year that is open, to be prolonged. */
export const formOf = ({ year, until, pledge, campaignId }: CampaignYear): LaunchForm => ({
  year: String(year),
  until,
  pledge,
  ...campaignForm(campaignId),
});

type Read =
  | {
      readonly outcome: "complete";
      readonly year: Omit<CampaignYear, "id" | "openedAt">;
      readonly campaign: Campaign;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly LaunchError[] };

/** Reads a form against the campaigns that are known. */
export const readLaunch = (
  typed: LaunchForm,
  campaigns: readonly Campaign[],
  today: LocalDate,
): Read => {
  const year = Number(typed.year);
  const until = dayIn(typed.until);
  const pledge = Prose.parse(typed.pledge);
  const campaign = campaignIn(typed, campaigns);
  const isKnownYear = Number.isInteger(year) && year >= 2000 && year <= 2100;
  const wrong = [
    ...(campaign ? [] : campaignErrors(typed, campaigns)),
    !isKnownYear && "year",
    (!until || until < today || until > `${typed.year}-12-31`) && "until",
    (pledge === "" || pledge.length > 3000) && "pledge",
  ] as const;
  const errors: LaunchError[] = wrong.flatMap((field) =>
    field === false ? [] : [{ field, problem: field }],
  );
  if (campaign && until && !inForce(campaign, until))
    errors.push({ field: "campaign", problem: "expired" });
  if (!campaign || !until || errors.length > 0) return { outcome: "incomplete", errors };
  const { id: campaignId, name } = campaign;
  return { outcome: "complete", campaign, year: { campaignId, name, year, until, pledge } };
};
