import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Person, Seat } from "../../../schemas/registry/registry.ts";
import { toLocalDate, isInForce } from "../../../schemas/values/dates.ts";
import type { Deps } from "../../ports/deps.ts";
import { conflictedOrganisationIds, isRecused } from "./recusal.rules.ts";

/**
 * Loads the conflicts of interest for a nomination's stage once, and returns a predicate for
 * whether a person is recused.
 */
export async function loadRecusalCheck(
  { registry, nominations, clock }: Pick<Deps, "clock" | "nominations" | "registry">,
  nomination: Nomination,
  stage: StageName,
): Promise<(person: Person) => boolean> {
  // Sending a dossier on judges nothing, and its sender has usually appraised it.
  if (stage === "dispatch") return () => false;
  const [events, ...seats] = await Promise.all([
    nominations.listEvents(nomination.id),
    ...conflictedOrganisationIds(nomination, stage).map(registry.listSeatsByOrganisation),
  ]);
  const today = toLocalDate(clock.now());
  const activeSeats = seats.flat().filter((seat) => isInForce(seat, today));
  const ids = [
    ...activeSeats.map(({ personId }) => personId),
    ...events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : [])),
  ];
  const people = await registry.findPeople(ids);
  return (person) => isRecused({ nomination, stage, seats: activeSeats, events, people }, person);
}

/** Loads the ids of a seat's holders who are recused from a nomination at a stage. */
export async function loadRecusedHolders(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  nomination: Nomination,
  stage: StageName,
  seat: Seat,
): Promise<string[]> {
  const [holders, hasConflict] = await Promise.all([
    deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now())),
    loadRecusalCheck(deps, nomination, stage),
  ]);
  return holders.flatMap(({ person }) => (hasConflict(person) ? [person.id] : []));
}
