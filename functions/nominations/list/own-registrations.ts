import { dayOf } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import type { World } from "../../ports/deps.ts";
import { registration } from "../../campaigns/pledge.rules.ts";
import type { Registration } from "./registrations.page.tsx";

/** For which campaigns of this year or later these units register now, or have registered. */
export const ownRegistrations =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async (unitIds: readonly string[]): Promise<readonly Registration[]> => {
    if (unitIds.length === 0) return [];
    const today = dayOf(clock.now());
    const years = (await registry.campaignYears()).filter(
      ({ year }) => year >= Number(today.slice(0, 4)),
    );
    const all = await fewAtOnce(years, async (year) => {
      const pledges = await registry.pledges(year, unitIds);
      return unitIds.flatMap((unitId): Registration[] => {
        const pledge = pledges.find(({ organisationId }) => organisationId === unitId);
        if (pledge?.signed) return [{ year, unitId, state: "signed" }];
        const state = registration(year, pledge, today);
        return state === "over" ? [] : [{ year, unitId, state }];
      });
    });
    return all.flat();
  };
