import * as providers from "../../adapters/real-world.ts";
import { type DepsFrom, inject } from "../../frame/given.ts";
import { page, type SignedInVisit } from "../../frame/page.ts";
import { NotFound } from "../../frame/pure/errors.ts";
import { seatOf } from "../../frame/pure/permissions.ts";
import type { Reply } from "../../frame/reply.ts";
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
