import { campaignFields, checkNewCampaign } from "#functions/campaigns/choose-campaign.rules.ts";
import { versionFieldName } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FieldInput, toFormInput, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { reasonField } from "#functions/registry/reason-field.rules.ts";
import type { Instant, Language, LocalDate } from "#schemas/primitives.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";
import { listProvinceAwards } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { checkCouncilDay, councilDayField } from "../council-day-field.rules.ts";
import { toSeasonInput } from "../province-season.rules.ts";
import { seasonMessages } from "../season.messages.ts";
import {
  awardsField,
  checkSeason,
  flagsField,
  meritsField,
  pledgeField,
  pledgeSetting,
  publicationDaysField,
  seasonFields,
} from "../season.rules.ts";

/** A day that has passed cannot be changed or set, because dossiers were accepted under it. */
export function editSeasonForm(
  language: Language,
  season: Season,
  campaigns: readonly Campaign[],
  today: LocalDate,
  { isDatesOnly, isServedAlone }: Readonly<Record<"isDatesOnly" | "isServedAlone", boolean>>,
) {
  const { errors, edit } = seasonMessages[language];
  const { allianceId, year } = season;
  const isNational = allianceId === undefined;
  const { name, opens, closes } = seasonFields(language);
  const { campaign, ...newCampaign } = campaignFields(language, campaigns);
  const reason = reasonField({ label: edit.reason, hint: edit.reasonHint, error: errors.reason });
  return defineForm(
    language,
    {
      name: field.when(!isDatesOnly, name),
      opens: field.when(season.opens > today, opens),
      closes,
      councilMeets: field.when(isNational, councilDayField(language)),
      campaign: field.when(isNational, campaign),
      ...newCampaign,
      awards: field.when(
        !isDatesOnly,
        awardsField(language, isNational ? undefined : listProvinceAwards(isServedAlone, season.awards)),
      ),
      flags: field.when(!isDatesOnly, flagsField(language, allianceId)),
      merits: field.when(!isNational && !isDatesOnly, meritsField(language)),
      published: field.when(isNational, publicationDaysField(language)),
      pledge: field.when(isNational, pledgeField(language)),
      reason: isNational || isDatesOnly ? reason : field.optional(reason),
    },
    (values) => {
      const { closes: last = season.closes } = values;
      const isPast = last < today && last !== season.closes;
      return {
        ...checkNewCampaign(language, values, campaigns),
        ...checkSeason(language, { ...values, name: values.name ?? season.name, year }),
        closes: isPast ? errors.past : last < (values.opens ?? season.opens) && errors.order,
        councilMeets: checkCouncilDay(language, { ...values, opens: values.opens ?? season.opens }),
      };
    },
  );
}

export const toEditInput = (season: Season): FieldInput => ({
  ...toSeasonInput(season),
  councilMeets: season.councilMeets,
  campaign: season.campaignId,
  published: season.daysPublished?.toString(),
  pledge: pledgeSetting(season),
});

/** An absent field keeps its stored value. Only in a whole form does a missing box mean that it was unticked. */
export function withStoredFields(posted: URLSearchParams, stored: FieldInput): URLSearchParams {
  const isWholeForm = posted.has(versionFieldName) && posted.has("name");
  const kept = isWholeForm ? { councilMeets: stored["councilMeets"] } : stored;
  return new URLSearchParams([...posted, ...[...toFormInput(kept)].filter(([name]) => !posted.has(name))]);
}

export function toEditedSeason(
  before: Season,
  values: ValuesOf<typeof editSeasonForm>,
  campaign: Campaign | undefined,
  now: Instant,
): Season {
  const { name, opens = before.opens, closes, awards, flags, merits = 0, published, pledge } = values;
  const isRescheduled = closes !== before.closes && before.opens <= toLocalDate(now);
  const dates = { opens, closes, ...(isRescheduled && { rescheduledAt: now }) };
  // The desk's form for a province's season has only the dates.
  if (name === undefined || awards === undefined || flags === undefined) return { ...before, ...dates };
  const { daysPublished: _days, meritsPerCluster: _merits, requiresPledge: _pledge, ...season } = before;
  const ticked: readonly string[] = awards;
  return {
    ...season,
    ...dates,
    name,
    awards: [...new Set([...season.awards.filter((code) => ticked.includes(code)), ...ticked])],
    flagsPerCluster: flags,
    ...(campaign && { campaignId: campaign.id }),
    ...(merits > 0 && { meritsPerCluster: merits }),
    ...(published !== undefined && { daysPublished: published }),
    ...(pledge === "optional" && { requiresPledge: false }),
  };
}

export const removalForm = (language: Language) =>
  defineForm(language, { consent: field.consent({ label: seasonMessages[language].remove.consent }) });
