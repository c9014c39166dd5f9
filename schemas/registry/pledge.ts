import * as z from "zod";
import { Id, Instant, LocalDate, Slug, NonNegativeInt, NonEmptyString } from "../primitives.ts";

/** One year of an emulation campaign: its registration deadline and the text that units pledge. */
export const CampaignYear = z.object({
  id: Id,
  campaignId: Slug,
  /** The campaign's name. */
  name: NonEmptyString,
  year: z.int().min(2000).max(2100),
  /** The last day on which units may register or change their pledge. */
  until: LocalDate,
  pledge: NonEmptyString,
  openedAt: Instant,
  /** When the text was last corrected, which is possible until a unit signs it. */
  correctedAt: Instant.optional(),
});
export type CampaignYear = z.infer<typeof CampaignYear>;

/** A goal that a unit pledges to reach in the year: `Doanh thu`, `triệu đồng`, 2500. */
export const PledgeTarget = z.object({
  name: NonEmptyString,
  unit: z.string(),
  figure: z.number().nonnegative(),
});
export type PledgeTarget = z.infer<typeof PledgeTarget>;

/** The key by which a campaign year's pledges are looked up. */
export type CampaignYearKey = Pick<CampaignYear, "campaignId" | "year">;

/** A campaign has one record a year, because the id follows from the key. */
export function toCampaignYearId({ campaignId, year }: CampaignYearKey, sha256: (text: string) => string): Id {
  return `c-${sha256(`${campaignId} ${year}`).slice(0, 16)}`;
}

/**
 * A unit's registration for a campaign year. Without `signed`, the unit is allowed to register late but has not yet.
 */
export const Pledge = CampaignYear.pick({ campaignId: true, year: true }).extend({
  organisationId: Slug,
  /** The unit's name, by which lists are sorted. */
  name: NonEmptyString,
  /** The provincial alliance responsible for the unit. */
  allianceId: Slug,
  /** The codes of the awards that the unit aims for. */
  titles: z.array(z.string()),
  targets: z.array(PledgeTarget),
  signed: z.object({ personId: Slug, name: z.string(), position: z.string(), at: Instant }).optional(),
  /** The name of the reviewer who entered a signed paper. `signed` then has her id, and the signer's name. */
  enteredBy: z.string().optional(),
  /** The reason for allowing late registration and who allowed it. Visible to everyone who can see the pledge. */
  late: z.object({ reason: z.string(), by: z.string(), at: Instant }).optional(),
  /** The registered unit that its applicant turned out to be. The pledge then counts and is listed only there. */
  movedTo: Slug.optional(),
  /** Its applicant was refused. It is neither counted nor listed, unless she applies again and is confirmed. */
  isRefused: z.literal(true).optional(),
  version: NonNegativeInt,
});
export type Pledge = z.infer<typeof Pledge>;

/** The number of an alliance's units, including the alliance itself, that pledged in a year. */
export const PledgeSum = z.object({ allianceId: Slug, pledged: NonNegativeInt });
export type PledgeSum = z.infer<typeof PledgeSum>;
