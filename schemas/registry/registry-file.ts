import * as z from "zod";
import { isAwardCode } from "../catalogue/awards.ts";
import { isAllowedCouncilDay } from "../rules/council-day.rules.ts";
import { listSeasonAwards } from "../rules/provincial.rules.ts";
import { Campaign, Cluster, Organisation, PastAward, Person, PersonRole, Season } from "./registry.ts";

const KnownAward = z.string().refine((code): boolean => isAwardCode(code), {
  error: ({ input }) => `there is no award "${String(input)}"`,
});

/** A season in a data file. Unknown award codes are rejected, because the season could never offer them. */
const NewSeason = Season.omit({ councilDayChange: true })
  .extend({
    awards: z.array(KnownAward).min(1),
    openToCooperatives: z.array(KnownAward).optional(),
  })
  .refine(({ allianceId, campaignId }) => allianceId !== undefined || campaignId !== undefined, {
    path: ["campaignId"],
    error: "a national season needs a campaign",
  })
  .refine(({ allianceId, councilMeets }) => allianceId === undefined || councilMeets === undefined, {
    path: ["councilMeets"],
    error: "only a national season has a day for the council",
  })
  .refine((season) => season.councilMeets === undefined || isAllowedCouncilDay(season.councilMeets, season), {
    path: ["councilMeets"],
    error: "the council must meet between the season's first day and six months after its last",
    // Nothing can be calculated from a malformed date.
    when: ({ issues }) => issues.length === 0,
  })
  .refine(
    ({ allianceId, awards }) => awards.filter(isAwardCode).every((code) => listSeasonAwards(allianceId).includes(code)),
    {
      path: ["awards"],
      error:
        "a province's season cannot offer the national Alliance's awards, even on paper, nor a national season a province's",
    },
  );

/** The version of the registry's storage layout. Raising it makes a data file load again. */
export const registryLayoutVersion = 14;

/** The contents of a registry data file. Loading it is idempotent. */
export const RegistryFile = z.object({
  organisations: z.array(Organisation).default([]),
  people: z.array(Person).default([]),
  roles: z.array(PersonRole).default([]),
  clusters: z.array(Cluster).default([]),
  campaigns: z.array(Campaign).default([]),
  seasons: z.array(NewSeason).default([]),
  pastAwards: z
    .array(PastAward.omit({ amendedLine: true, dossier: true, entry: true, formerNames: true, isRepeat: true }))
    .default([]),
});
export type RegistryFile = z.infer<typeof RegistryFile>;
