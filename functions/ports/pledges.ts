import type { CampaignYear, Pledge, PledgeSum, YearOfCampaign } from "../../schemas/pledge.ts";
import type { Campaign } from "../../schemas/registry.ts";
import type { NewSeatEvent } from "../../schemas/seat-change.ts";
import type { Page } from "./paging.ts";

/** Units that register for a year of a campaign, and pledge what they mean to reach. */
export type Pledges = {
  /** Every year of a campaign for which units could ever register, the latest first. */
  readonly campaignYears: () => Promise<CampaignYear[]>;
  /**
   * Lets units register, or longer than before, with the event that tells of it. Throws `IllegalMove` when they
   * can already, or would pledge something else.
   */
  readonly launch: (
    year: CampaignYear,
    /** Where it is new. */
    campaign: Campaign | undefined,
    word: Pick<NewSeatEvent, "actor" | "facts">,
  ) => Promise<void>;
  /** What these units registered, as far as they did. */
  readonly pledges: (of: YearOfCampaign, organisationIds: readonly string[]) => Promise<Pledge[]>;
  /** Writes when the stored version is still the given one (0: new); throws `StaleWrite`. */
  readonly keepPledge: (pledge: Pledge, before: Pledge | undefined) => Promise<void>;
  /** The units of an alliance that registered, by name. */
  readonly pledgesIn: (
    of: YearOfCampaign,
    allianceId: string,
    cursor?: string,
  ) => Promise<Page<Pledge>>;
  readonly pledgeSums: (of: YearOfCampaign) => Promise<PledgeSum[]>;
};
