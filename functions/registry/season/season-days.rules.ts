import type { LocalDate } from "../../../schemas/primitives.ts";
import { type Campaign, Season } from "../../../schemas/registry.ts";
import { parseDateInput } from "../../campaigns/choose-campaign.rules.ts";

/** Raw input of the form that changes a season's dates. */
export type SeasonDaysForm = Readonly<Record<"closes" | "opens" | "published" | "reason", string>>;

/**
 * Validation error of the season dates form. `early`: opens before its year. `order`: closes before
 * it opens. `past`: closes before today.
 */
export type SeasonDaysError = {
  readonly field: keyof SeasonDaysForm;
  readonly problem: keyof SeasonDaysForm | "early" | "order" | "past";
};

type SeasonDaysParseResult =
  | { readonly outcome: "complete"; readonly season: Season; readonly reason: string }
  | { readonly outcome: "incomplete"; readonly errors: readonly SeasonDaysError[] };

/** Returns whether a season has opened, after which its opening date is fixed. */
export const hasSeasonBegun = ({ opens }: Season, today: LocalDate): boolean => opens <= today;

/** Returns whether an opening date falls before the start of the year that the season covers. */
export const opensBeforeYear = (opens: LocalDate, year: number): boolean => opens < `${year}-01-01`;

/**
 * Parses the number of working days that nominees are published. Returns `{}` for empty input and
 * undefined for invalid input.
 */
export const parsePublicationDays = (
  formInput: string,
): Pick<Season, "daysPublished"> | undefined => {
  if (formInput.trim() === "") return {};
  const { data: daysPublished } = Season.shape.daysPublished.safeParse(Number(formInput));
  return daysPublished === undefined ? undefined : { daysPublished };
};

/**
 * Validates new dates for a season. Dates that have passed cannot be set, because dossiers were
 * accepted under them.
 */
export const parseSeasonDaysForm = (
  season: Season,
  formInput: SeasonDaysForm,
  today: LocalDate,
): SeasonDaysParseResult => {
  const begun = hasSeasonBegun(season, today);
  const opens = begun ? season.opens : parseDateInput(formInput.opens);
  const closes = parseDateInput(formInput.closes);
  const published = parsePublicationDays(formInput.published);
  const reason = formInput.reason.trim();
  const errors: SeasonDaysError[] = [];
  if (!opens) errors.push({ field: "opens", problem: "opens" });
  else if (!begun && opensBeforeYear(opens, season.year))
    errors.push({ field: "opens", problem: "early" });
  if (!closes) errors.push({ field: "closes", problem: "closes" });
  else if (closes < today && closes !== season.closes)
    errors.push({ field: "closes", problem: "past" });
  else if (opens && closes < opens) errors.push({ field: "closes", problem: "order" });
  if (!published) errors.push({ field: "published", problem: "published" });
  if (reason.length < 5 || reason.length > 500) errors.push({ field: "reason", problem: "reason" });
  if (!opens || !closes || errors.length > 0) return { outcome: "incomplete", errors };
  const { daysPublished: _before, ...others } = season;
  return { outcome: "complete", season: { ...others, opens, closes, ...published }, reason };
};

/**
 * Returns the campaign extended to cover the season's dates, or an empty list if no extension is
 * needed.
 */
export const extendCampaignToCover = (
  { opens, closes }: Season,
  campaign: Campaign | undefined,
): readonly Campaign[] => {
  if (!campaign) return [];
  const from = opens < campaign.from ? opens : campaign.from;
  const { until = closes } = campaign;
  const extended = { ...campaign, from, until: closes > until ? closes : until };
  return from === campaign.from && extended.until === until ? [] : [extended];
};
