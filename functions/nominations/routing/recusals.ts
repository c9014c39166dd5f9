import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Person, Seat } from "../../../schemas/registry/registry.ts";
import { toLocalDate, isInForce } from "../../../schemas/values/dates.ts";
import type { Deps } from "../../ports/deps.ts";
import { conflictedOrganisationIds, isRecused, type RecusalInput } from "./recusal.rules.ts";

type RecusalDeps = Pick<Deps, "clock" | "nominations" | "registry">;

/**
 * Loads the conflicts of interest for a nomination's stage once, and returns a predicate for
 * whether a person is recused.
 */
export async function loadRecusalCheck(
  deps: RecusalDeps,
  nomination: Nomination,
  stage: StageName,
): Promise<(person: Person) => boolean> {
  if (!hasRecusals(stage)) return () => false;
  const involvement = await loadInvolvement(deps, nomination, stage);
  const people = await deps.registry.findPeople(listInvolvedIds(involvement));
  return (person) => isRecused({ ...involvement, people }, person);
}

/** Loads the ids of a seat's holders who are recused from a nomination at a stage. */
export async function loadRecusedHolders(
  deps: RecusalDeps,
  nomination: Nomination,
  stage: StageName,
  seat: Seat,
): Promise<string[]> {
  if (!hasRecusals(stage)) return [];
  const { clock, registry } = deps;
  const [involvement] = await Promise.all([
    loadInvolvement(deps, nomination, stage),
    // Prefetched, so that the holders and the people involved come in one batch.
    registry.listSeatsByOrganisation(seat.organisationId),
  ]);
  const [holders, people] = await Promise.all([
    registry.listSeatHolders(seat, toLocalDate(clock.now())),
    registry.findPeople(listInvolvedIds(involvement)),
  ]);
  return holders.flatMap(({ person }) =>
    isRecused({ ...involvement, people }, person) ? [person.id] : [],
  );
}

/** Sending a dossier on judges nothing, and its sender has usually appraised it. */
function hasRecusals(stage: StageName): boolean {
  return stage !== "dispatch";
}

type Involvement = Omit<RecusalInput, "people">;

async function loadInvolvement(
  { registry, nominations, clock }: RecusalDeps,
  nomination: Nomination,
  stage: StageName,
): Promise<Involvement> {
  const [events, ...seats] = await Promise.all([
    nominations.listEvents(nomination.id),
    ...conflictedOrganisationIds(nomination, stage).map(registry.listSeatsByOrganisation),
  ]);
  const today = toLocalDate(clock.now());
  return {
    nomination,
    stage,
    events,
    seats: seats.flat().filter((seat) => isInForce(seat, today)),
  };
}

function listInvolvedIds({ seats, events }: Involvement): string[] {
  return [
    ...seats.map(({ personId }) => personId),
    ...events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : [])),
  ];
}
