import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import { linkPlace, type Mail } from "../../schemas/mail.ts";
import type { Organisation, Person, RoleName } from "../../schemas/registry.ts";
import { after, dayOf } from "../../schemas/values/dates.ts";
import { maybeOnePerson } from "../platform/pure/same-person.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import { unitAsked } from "./joining.mails.ts";

type Knowing = Pick<World, "clock" | "registry">;

/** Links outlive the due date: an answer that comes late is better than none. */
const graceSeconds = 60 * 86_400;

/**
 * Asks those who keep a province about a cooperative that wants to be on record, each by a link of the own.
 * Once the answer is overdue the desk is asked too. `occasion` tells one asking from the next.
 */
export const askKeepers =
  (world: Knowing & Pick<World, "publicUrl">) =>
  async (unit: Organisation, asker: Person, occasion: string): Promise<Mail[]> => {
    const { joining } = unit;
    if (!joining) return [];
    const late = joining.due < world.clock.now();
    const link = `${world.publicUrl}/unit/${linkPlace}`;
    return (await keepersOf(world, unit, asker, late)).map(({ person, role }) => ({
      ...unitAsked({ unit, joining, asker }, person, { link, occasion, late }),
      link: {
        purpose: "unit",
        subjectId: unit.id,
        occasion: joining.version,
        personId: person.id,
        email: person.email,
        expires: after(joining.due, graceSeconds),
        role: role.role,
        organisationId: role.organisationId,
      },
    }));
  };

/** The province's reviewers, or the first others who are there; never whoever asks, by whatever account. */
const keepersOf = async (
  { registry, clock }: Knowing,
  { province }: Organisation,
  asker: Person,
  late: boolean,
): Promise<readonly SeatHolder[]> => {
  const today = dayOf(clock.now());
  const apart = async (role: RoleName, organisationId: string | undefined) =>
    organisationId === undefined
      ? []
      : (await registry.holdersOf({ role, organisationId }, today)).filter(
          ({ person }) => !maybeOnePerson(person, asker),
        );
  const reviewers = await apart("reviewer", (await registry.allianceOf(province, today))?.id);
  if (reviewers.length > 0 && !late) return reviewers;
  const desk = await apart("desk", nationalAllianceId);
  const others = desk.length > 0 ? desk : await apart("administrator", nationalAllianceId);
  return [...reviewers, ...others];
};
