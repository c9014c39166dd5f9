import type { Deps } from "#functions/ports/deps.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { NominationEvent, Participant } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Person, Seat, SeatHolder } from "#schemas/registry/registry.ts";
import { listParticipants, mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isRecused } from "./recusal.rules.ts";

type RecusalDeps = Pick<Deps, "clock" | "nominations" | "registry">;

/**
 * Loads the conflicts of interest for a nomination's stage once, and returns a predicate for whether a person is
 * recused.
 */
export async function loadRecusalCheck(
  { registry, nominations, clock }: RecusalDeps,
  nomination: Nomination,
  stage: StageName,
): Promise<(person: Person) => boolean> {
  if (!hasRecusals(stage)) return () => false;
  const today = toLocalDate(clock.now());
  const participants = await loadParticipants({ nominations }, nomination);
  const organisationIds = new Set([nomination.nominee.organisationId, nomination.ownerId, nomination.allianceId]);
  const [participating, ...perOrganisation] = await Promise.all([
    registry.findPeople(participants.map(({ personId }) => personId)),
    ...[...organisationIds].map((id) => registry.listHoldersByOrganisation(id, today)),
  ]);
  const holders = perOrganisation.flat();
  const seats = holders.map(({ role }) => role);
  const people = [...participating, ...holders.map(({ person }) => person)];
  return (person) => isRecused({ nomination, stage, seats, participants, people }, person);
}

/** A former writer's edits do not recuse her, or two reviewers who had both edited a dossier could not finish it. */
async function loadParticipants(
  { nominations }: Pick<Deps, "nominations">,
  nomination: Nomination,
): Promise<readonly Participant[]> {
  const { id, participants, writing } = nomination;
  if (participants && !mayHaveEvent(nomination, ["writer-changed"])) return participants;
  const events = await nominations.listEvents(id);
  const formerIds = new Set(events.map(({ facts }) => facts.formerWriter));
  const isFormerEdit = ({ kind, actor }: NominationEvent) =>
    actor.kind === "person" && formerIds.has(actor.personId) && actor.role !== "officer" && kind !== "stage-approved";
  const others = listParticipants(events.filter((event) => !isFormerEdit(event)));
  return writing ? [...others, { personId: writing.personId }] : others;
}

export async function isRecusedFromRefusing(
  deps: RecusalDeps,
  nomination: Nomination,
  { person, role }: SeatHolder,
): Promise<boolean> {
  return (await loadRecusalCheck(deps, nomination, role.role === "reviewer" ? "province-review" : "appraisal"))(person);
}

/** The cross-check of scores prepares the cluster's vote, and so has its recusals. */
export async function mayCheckScores(deps: RecusalDeps, nomination: Nomination, personId: string): Promise<boolean> {
  const [person, hasConflict] = await Promise.all([
    deps.registry.findPerson(personId),
    loadRecusalCheck(deps, nomination, "cluster-vote"),
  ]);
  return person !== undefined && !hasConflict(person);
}

/** Loads the ids of a seat's holders who are recused from a nomination at a stage. */
export async function loadRecusedHolders(
  deps: RecusalDeps,
  nomination: Nomination,
  stage: StageName,
  seat: Seat,
): Promise<string[]> {
  if (!hasRecusals(stage)) return [];
  const [holders, hasConflict] = await Promise.all([
    deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now())),
    loadRecusalCheck(deps, nomination, stage),
  ]);
  return holders.flatMap(({ person }) => (hasConflict(person) ? [person.id] : []));
}

/** A holder can gain a conflict of interest after a review has opened, such as by a new seat or a merger. */
export async function withCurrentRecusals(
  deps: RecusalDeps,
  nomination: Nomination,
  stage: StageRecord,
): Promise<StageRecord> {
  if (stage.kind !== "review") return stage;
  return { ...stage, recused: await loadRecusedHolders(deps, nomination, stage.stage, stage.holder) };
}

/** Sending a dossier on judges nothing, and its sender has usually appraised it. */
function hasRecusals(stage: StageName): boolean {
  return stage !== "dispatch";
}
