import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Organisation } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { heirsOn } from "../../schemas/rules/successors.rules.ts";

/** The alliance that looks after what an organisation nominates today, and its province. */
export const homeOf =
  (world: Pick<World, "clock" | "registry">) =>
  async (owner: Organisation): Promise<Pick<Nomination, "allianceId" | "province"> | undefined> => {
    const alliance = await allianceFor(world, owner);
    return alliance && { allianceId: alliance.id, province: alliance.province };
  };

const allianceFor = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  owner: Organisation,
): Promise<Pick<Organisation, "id" | "province"> | undefined> => {
  const { kind, province } = owner;
  if (kind === "provincial-alliance") return owner;
  // A national unit has no province of its own; the Alliance itself looks after it.
  if (kind === "unit" || kind === "national-alliance") return { id: nationalAllianceId, province };
  const today = dayOf(clock.now());
  const alliance = await registry.allianceOf(province, today);
  if (alliance) return alliance;
  // Since last night the province may be part of another one, which its cooperatives do not know yet.
  const alliances = await registry.alliances();
  const heirs = heirsOn(alliances, today);
  return alliances
    .filter((one) => one.province === province)
    .map((one) => heirs.get(one.id))
    .find((heir) => heir !== undefined);
};
