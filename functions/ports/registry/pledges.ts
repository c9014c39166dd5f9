import type { Mail } from "#schemas/messaging/mail.ts";
import type { CampaignYear, Pledge, PledgeSum, CampaignYearKey } from "#schemas/registry/pledge.ts";
import type { Campaign } from "#schemas/registry/registry.ts";
import type { SeatEventContent } from "#schemas/registry/seat-change.ts";
import type { Lagging, Page } from "../paging.ts";

export type PledgingUnit = Pick<Pledge, "allianceId" | "name" | "organisationId">;

/** Stores campaign years and the pledges with which units register for them. */
export type PledgeStore = {
  readonly findCampaignYear: (key: CampaignYearKey) => Promise<CampaignYear | undefined>;
  /** Lists every campaign year that was ever open for registration, latest deadline first. */
  readonly listCampaignYears: () => Promise<CampaignYear[]>;
  /**
   * Opens a campaign year for registration, extends it or corrects its text, and logs the event. Throws `IllegalMove`
   * if that changes nothing, moves the deadline earlier or changes a signed text.
   */
  readonly launchCampaignYear: (
    year: CampaignYear,
    /** The campaign to create, if it does not exist yet. */
    campaign: Campaign | undefined,
    context: Omit<SeatEventContent<"added">, "kind">,
  ) => Promise<void>;
  /** Loads the pledges of the given units. Units that have not registered are omitted. */
  readonly findPledges: (campaignYear: CampaignYearKey, organisationIds: readonly string[]) => Promise<Pledge[]>;
  /**
   * Saves a pledge with an optimistic lock on `before` (undefined for a new pledge). Throws `StaleWrite` on a conflict.
   */
  readonly savePledge: (pledge: Pledge, before: Pledge | undefined, mails?: readonly Mail[]) => Promise<void>;
  /**
   * Gives an applicant's pledge to the unit that she was confirmed as. If that is another unit and has signed its own,
   * its own stands. Idempotent.
   */
  readonly movePledge: (pledge: Pledge, unit: PledgingUnit) => Promise<void>;
  /** Lists one page of the pledges in an alliance, ordered by unit name. */
  readonly listPledgesByAlliance: (
    campaignYear: CampaignYearKey,
    allianceId: string,
    cursor?: string,
  ) => Lagging<Page<Pledge>>;
  /** Lists the ids of all the units in an alliance that have signed. */
  readonly listPledgedIds: (campaignYear: CampaignYearKey, allianceId: string) => Lagging<string[]>;
  readonly listPledgeSums: (campaignYear: CampaignYearKey) => Promise<PledgeSum[]>;
};
