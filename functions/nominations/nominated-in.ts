import type { AwardCode } from "../../schemas/catalogue/awards.ts";
import type { Begun } from "../../schemas/nomination.ts";
import type { Season } from "../../schemas/registry.ts";
import { dayBefore } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { isForMerit } from "./start/eligibility.rules.ts";

/** What an organisation nominates in a season, as far as it has not ended in vain. */
export const nominatedIn =
  ({ nominations }: Pick<World, "nominations">) =>
  async ({ id, opens }: Season, ownerId: string): Promise<readonly Begun[]> => {
    // Before the season opened there was none for it; a day begins earlier here than in Greenwich.
    const all = await nominations.begunBy(ownerId, dayBefore(opens));
    return all.filter(
      ({ seasonId, state, ending }) =>
        seasonId === id && (state !== "closed" || ending === "decided"),
    );
  };

/**
 * For which awards a nominee was sent in already; asked only where another one would stand in the way. Whoever sends
 * in hundreds has read before whom the organisation nominates.
 */
export const sentInFor =
  (world: Pick<World, "nominations">) =>
  async (
    { season, award }: { readonly season: Season; readonly award: AwardCode },
    ownerId: string,
    name: string,
    known?: readonly Begun[],
  ): Promise<readonly AwardCode[]> => {
    if (!isForMerit(award)) return [];
    const all = known ?? (await nominatedIn(world)(season, ownerId));
    return all
      .filter(({ nominee, state }) => state !== "draft" && nominee.name === name)
      .map((one) => one.award);
  };
