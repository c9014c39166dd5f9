import { dayOf } from "../../../schemas/values/dates.ts";
import type { World } from "../../ports/deps.ts";
import { nominatedIn } from "../nominated-in.ts";
import { awardHistories } from "../past-awards.ts";
import { pledgeObstacles } from "../../campaigns/pledged.ts";
import { eligibility, type Obstacle, unitObstacles } from "../start/eligibility.rules.ts";
import { checkPeople, type Purpose } from "./check-people.rules.ts";
import type { FilledPerson } from "./people-sheet.rules.ts";

type Knowing = Pick<World, "clock" | "nominations" | "registry">;

/** What stands against nominating anybody like this today. */
export const hindrancesOf =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async ({ season, award, owner }: Purpose): Promise<readonly Obstacle[]> => {
    const day = dayOf(clock.now());
    const campaign = await registry.campaign(season.campaignId);
    const anybody = { nominee: { kind: "individual" }, pastAwards: undefined } as const;
    return [
      ...unitObstacles(owner, day),
      ...eligibility({ season, campaign, award, ...anybody }, day),
      ...(await pledgeObstacles({ registry, clock })({ season, award, owner })),
    ];
  };

/** Holds people against the registry and against whom the organisation nominates already. */
export const holdPeople =
  (world: Knowing) =>
  async (filled: readonly FilledPerson[], { season, award, owner }: Purpose) => {
    const histories = await awardHistories(world)(
      filled.map(({ person }) => ({
        nominationId: String(person.row),
        kind: "individual",
        name: person.nomineeName,
        organisationId: owner.id,
      })),
    );
    return checkPeople(filled, {
      season,
      award,
      day: dayOf(world.clock.now()),
      campaign: await world.registry.campaign(season.campaignId),
      histories: new Map([...histories].map(([row, awards]) => [Number(row), awards])),
      nominated: await nominatedNow(world, { season, award, owner }),
    });
  };

const nominatedNow = async (world: Pick<World, "nominations">, { season, award, owner }: Purpose) =>
  (await nominatedIn(world)(season, owner.id))
    .filter((one) => one.award === award)
    .map(({ nominee }) => ({ nomineeName: nominee.name, position: nominee.position ?? "" }));
