import type { AwardCode, NomineeKind } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Organisation, PersonRole, Season } from "../../../schemas/registry.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import type { World } from "../../ports/deps.ts";
import { homeOf } from "../../campaigns/home-alliance.ts";
import { sentInFor } from "../nominated-in.ts";
import { pastAwardsOf } from "../past-awards.ts";
import { pledgeObstacles } from "../../campaigns/pledged.ts";
import { eligibility, type Obstacle, unitObstacles } from "./eligibility.rules.ts";
import { newNomination, pastAwardLines } from "./new-nomination.rules.ts";

/** Who shall be nominated for what. `id` comes with the form, so that one form makes one dossier. */
type Intention = {
  readonly id: Id;
  readonly season: Season;
  readonly award: AwardCode;
  readonly nominee: {
    readonly kind: NomineeKind;
    readonly name: string;
    readonly position?: string;
  };
  readonly owner: Organisation;
  readonly seat: PersonRole;
};

/** A draft, made now or by the same form before; or what stands against it. */
type Begun =
  | { readonly outcome: "begun"; readonly nomination: Nomination }
  | { readonly outcome: "refused"; readonly obstacles: readonly Obstacle[] }
  | { readonly outcome: "no-alliance" };

/** Begins a nomination. The same form sent twice finds what it made the first time. */
export const beginNomination =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (intention: Intention): Promise<Begun> => {
    const { season, award, nominee, owner, seat } = intention;
    const at = world.clock.now();
    const day = dayOf(at);
    const [pastAwards, sentIn, campaign, unpledged, home] = await Promise.all([
      pastAwardsOf(world)({ ...nominee, organisationId: owner.id }),
      sentInFor(world)(intention, owner.id, nominee.name),
      world.registry.campaign(season.campaignId),
      pledgeObstacles(world)({ season, award, owner }),
      homeOf(world)(owner),
    ]);
    const obstacles = [
      ...unitObstacles(owner, day),
      ...eligibility({ season, campaign, award, nominee, pastAwards, sentIn }, day),
      ...unpledged,
    ];
    if (obstacles.length > 0) return { outcome: "refused", obstacles };

    if (!home) return { outcome: "no-alliance" };
    const made = newNomination(
      {
        id: intention.id,
        seasonId: season.id,
        award,
        nominee: { ...nominee, organisationId: owner.id },
        ownerId: owner.id,
        ...home,
        earlierAwards: pastAwardLines(pastAwards),
        ...(seat.organisationId !== owner.id && {
          writing: { personId: seat.personId, checked: {} },
        }),
      },
      { actor: actorIn(seat), at },
    );
    try {
      return { outcome: "begun", nomination: await world.nominations.save(made) };
    } catch (error) {
      const earlier = await world.nominations.find(intention.id);
      if (error instanceof StaleWrite && earlier?.ownerId === owner.id) {
        return { outcome: "begun", nomination: earlier };
      }
      throw error;
    }
  };
