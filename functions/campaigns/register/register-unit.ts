import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import type { Reply } from "../../platform/reply.ts";
import { signPledge } from "./sign-pledge.ts";

const dependencies = [providers.clock, providers.registry];

/** A unit registers for a campaign: by one of its officers, or by who votes for an alliance. */
export const registerUnit =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { viewer, params } = visit;
    const { registry } = world;
    const id = params["unit"] ?? "";
    const [years, unit] = await Promise.all([registry.campaignYears(), registry.organisation(id)]);
    const year = years.find((one) => one.id === params["campaign"]);
    const seat = seatOf(viewer, ["officer", "cluster-voter"], id);
    if (!year || !unit || !seat) throw new NotFound("campaign");
    return signPledge(world)(visit, { year, unit, person: viewer.person });
  };

export const handler = page({
  name: "register-unit",
  for: "signed-in",
  run: inject(dependencies, registerUnit),
});
