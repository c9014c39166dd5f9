import { type AwardCode, awardCodes } from "../../../schemas/catalogue/awards.ts";
import { Line, type LocalDate } from "../../../schemas/primitives.ts";
import { type Campaign, type Season, SeasonKind } from "../../../schemas/registry.ts";
import {
  campaignErrors,
  type CampaignField,
  type CampaignForm,
  campaignForm,
  campaignIn,
  dayIn,
  typedCampaign,
} from "../../campaigns/choose-campaign.rules.ts";
import { inForce } from "../../../schemas/values/dates.ts";
import { slugOf } from "../../../schemas/values/plain-text.ts";
import { isEarly, readPublished } from "./season-days.rules.ts";

type Typed = "kind" | "name" | "year" | "opens" | "closes" | "flags" | "published";
type Field = Typed | CampaignField | "awards";

/** The form as it was filled in. */
export type SeasonForm = Readonly<Record<Typed, string>> &
  CampaignForm & { readonly awards: readonly string[] };

/** What is wrong with a field; `taken` when there is a season of this name. */
export type SeasonError = {
  readonly field: Field;
  readonly problem: Field | "early" | "expired" | "order" | "taken";
};

type ReadSeason =
  | { readonly outcome: "complete"; readonly season: Season; readonly campaign: Campaign }
  | { readonly outcome: "incomplete"; readonly errors: readonly SeasonError[] };

/** Takes the form's fields out of what was posted. */
export const typedSeason = (form: URLSearchParams): SeasonForm => {
  const text = (field: Typed) => form.get(field) ?? "";
  return {
    kind: text("kind"),
    name: text("name"),
    year: text("year"),
    flags: text("flags"),
    published: text("published"),
    opens: text("opens"),
    closes: text("closes"),
    ...typedCampaign(form),
    awards: form.getAll("awards"),
  };
};

const daysOfFirst = 90;

/** What a first season and its campaign are called in a year. */
type UsualNames = Readonly<Record<"campaignName" | "name", (year: string) => string>>;

/** A form for the first season: it takes nominations for three months, and its campaign goes on as long. */
export const firstSeason = (today: LocalDate, usual: UsualNames): SeasonForm => {
  const year = today.slice(0, 4);
  const closes = new Date(Date.parse(today) + daysOfFirst * 86_400_000).toISOString().slice(0, 10);
  return {
    kind: "annual",
    name: usual.name(year),
    year,
    opens: today,
    closes,
    ...campaignForm(),
    campaignName: usual.campaignName(year),
    campaignFrom: `${year}-01-01`,
    campaignUntil: closes,
    flags: "3",
    published: "10",
    awards: awardCodes,
  };
};

/** A form filled in like a season of before, a year later, and its campaign too if that ends before. */
export const seasonLike = (before: Season, campaigns: readonly Campaign[]): SeasonForm => {
  const year = before.year + 1;
  const closes = yearLater(before.closes);
  const campaign = campaigns.find(({ id }) => id === before.campaignId);
  const ended = campaign && !inForce(campaign, closes) ? campaign : undefined;
  const renamed = (name: string) => name.replaceAll(String(before.year), String(year));
  return {
    kind: before.kind,
    name: renamed(before.name),
    year: String(year),
    opens: yearLater(before.opens),
    closes,
    ...campaignForm(ended ? "new" : before.campaignId),
    ...(ended && {
      // A name without a year would be that of the campaign that has ended.
      campaignName: renamed(ended.name) === ended.name ? "" : renamed(ended.name),
      campaignFrom: yearLater(ended.from),
      campaignUntil: closes,
    }),
    flags: String(before.flagsPerCluster),
    awards: before.awards,
    published: String(before.daysPublished ?? ""),
  };
};

const yearLater = (day: LocalDate): LocalDate => `${Number(day.slice(0, 4)) + 1}${day.slice(4)}`;

/** Reads a form against the campaigns that are known. */
export const readSeason = (typed: SeasonForm, campaigns: readonly Campaign[]): ReadSeason => {
  const { data: kind } = SeasonKind.safeParse(typed.kind);
  const name = Line.parse(typed.name);
  const [year, flags] = [Number(typed.year), Number(typed.flags)];
  const [opens, closes] = [dayIn(typed.opens), dayIn(typed.closes)];
  const chosen = typed.awards.filter((code): code is AwardCode =>
    awardCodes.some((one) => one === code),
  );
  const campaign = campaignIn(typed, campaigns);
  const isKnownYear = Number.isInteger(year) && year >= 2000 && year <= 2100;
  const published = readPublished(typed.published);
  const hasFlags = Number.isInteger(flags) && flags >= 1 && flags <= 50;
  const wrong = [
    !kind && "kind",
    (slugOf(name) === "" || name.length > 200) && "name",
    !isKnownYear && "year",
    !opens && "opens",
    !closes && "closes",
    ...(campaign ? [] : campaignErrors(typed, campaigns)),
    !hasFlags && "flags",
    !published && "published",
    chosen.length === 0 && "awards",
  ] as const;
  const errors: SeasonError[] = wrong.flatMap((field) =>
    field === false ? [] : [{ field, problem: field }],
  );
  if (isKnownYear && opens && isEarly(opens, year))
    errors.push({ field: "opens", problem: "early" });
  if (opens && closes && closes < opens) errors.push({ field: "closes", problem: "order" });
  if (campaign && [opens, closes].some((day) => day !== undefined && !inForce(campaign, day)))
    errors.push({ field: "campaign", problem: "expired" });
  if (!kind || !opens || !closes || !campaign || errors.length > 0)
    return { outcome: "incomplete", errors };
  const days = { opens, closes };
  const season: Season = {
    id: slugOf(name),
    name,
    kind,
    year,
    campaignId: campaign.id,
    ...days,
    awards: chosen,
    flagsPerCluster: flags,
    ...published,
  };
  return { outcome: "complete", season, campaign };
};
