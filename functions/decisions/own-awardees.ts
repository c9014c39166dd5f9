import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { Awardee, Decision } from "../../schemas/decision.ts";
import type { Actor } from "../../schemas/event.ts";
import type { Person } from "../../schemas/registry.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { maybeOnePerson } from "../platform/pure/same-person.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { isNominee } from "../nominations/review/recusal.rules.ts";
import type { World } from "../ports/deps.ts";

/**
 * Those on a decision's list whom somebody may not honour by the own signature: the person, and whoever
 * is of a body where the person has a role, was nominated by it, or was appraised by the person. The
 * national alliance, whose seat signs for the whole country, counts only for those who nominate there.
 */
export const ownAwardees =
  ({ registry, nominations, clock }: Pick<World, "clock" | "nominations" | "registry">) =>
  async ({ awardees }: Pick<Decision, "awardees">, person: Person): Promise<Awardee[]> => {
    const { id, name } = person;
    const [seats, office] = await Promise.all([
      registry.seatsOf(id, dayOf(clock.now())),
      registry.seatsAt(nationalAllianceId),
    ]);
    const bodies = new Set(
      seats
        .filter(
          ({ role, organisationId }) => role === "officer" || organisationId !== nationalAllianceId,
        )
        .map(({ organisationId }) => organisationId),
    );
    const found =
      bodies.size === 0
        ? []
        : await nominations.findMany(awardees.map(({ nominationId }) => nominationId));
    const nominated = new Set(
      found.filter(({ ownerId }) => bodies.has(ownerId)).map((one) => one.id),
    );
    const held = [...seats, ...office];
    const appraising = held.filter(({ role }) => role === "desk" || role === "reviewer");
    const appraisers = await registry.people(appraising.map(({ personId }) => personId));
    // By whatever account.
    const ids = new Set(appraisers.flatMap((one) => (maybeOnePerson(one, person) ? [one.id] : [])));
    const appraised =
      ids.size > 0
        ? await fewAtOnce(awardees, ({ nominationId }) => nominations.events(nominationId))
        : [];
    const passedOn = new Set(
      appraised
        .flat()
        .filter(({ kind, actor }) => kind === "stage-approved" && isOne(actor, ids))
        .map(({ nominationId }) => nominationId),
    );
    return awardees.filter(
      ({ nominee, nominationId }) =>
        passedOn.has(nominationId) ||
        bodies.has(nominee.organisationId) ||
        nominated.has(nominationId) ||
        isNominee({ nominee }, { name, seats }),
    );
  };

const isOne = (actor: Actor, ids: ReadonlySet<string>): boolean =>
  actor.kind === "person" && ids.has(actor.personId);
