import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Participant } from "#schemas/nominations/event.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { areOnePerson } from "#schemas/rules/registry/independence.rules.ts";
import { isOwnCase, type Judge, mayBeOwnCase } from "#schemas/rules/registry/own-case.rules.ts";
import { loadParticipants } from "./load-participants.ts";
import { loadJudge } from "./own-case.ts";

/**
 * Returns the awardees for whom a signer has a conflict of interest: the signer's own cases, and those that the signer
 * appraised or whose name or post the signer edited.
 */
export async function findConflictingAwardees(
  { registry, nominations, clock }: Pick<Deps, "clock" | "nominations" | "registry">,
  { awardees }: Pick<Decision, "awardees">,
  person: Person,
): Promise<Awardee[]> {
  const [ownIds, ownTerms, nationalSeats] = await Promise.all([
    loadJudge({ registry, clock }, { person }).then((judge) => listOwnCaseIds({ nominations }, awardees, judge)),
    registry.listTermsByPerson(person.id),
    registry.listSeatsByOrganisation(nationalAllianceId),
  ]);

  // The signer may have appraised in a term that has ended, as a stand-in for example.
  const appraiserSeats = [...ownTerms, ...nationalSeats].filter(({ role }) => role === "desk" || role === "reviewer");
  const appraiserIds = await loadAccountIds(
    { registry },
    person,
    appraiserSeats.map(({ personId }) => personId),
  );
  const appraisedIds = await loadAppraisedIds({ nominations }, awardees, appraiserIds);

  const allEditorIds = awardees.flatMap(listEditorIds);
  const editorIds = await loadAccountIds({ registry }, person, allEditorIds);

  return awardees.filter(
    (awardee) =>
      listEditorIds(awardee).some((id) => editorIds.has(id)) ||
      appraisedIds.has(awardee.nominationId) ||
      ownIds.includes(awardee.nominationId),
  );
}

function listEditorIds({ respelled, reworded }: Awardee): string[] {
  const editors = [...(respelled?.line.name === undefined ? [] : [respelled.by]), ...(reworded?.by ?? [])];
  return editors.flatMap((actor) => (actor.kind === "person" ? actor.personId : []));
}

/** Returns those of the accounts that belong to the person, who may have several. */
async function loadAccountIds(
  { registry }: Pick<Deps, "registry">,
  person: Person,
  candidateIds: readonly string[],
): Promise<Set<string>> {
  const candidates = await registry.findPeople(candidateIds);
  return new Set(candidates.filter((candidate) => areOnePerson(candidate, person)).map(({ id }) => id));
}

/** Returns the ids of the awardees' nominations in which one of the accounts approved a stage. */
async function loadAppraisedIds(
  { nominations }: Pick<Deps, "nominations">,
  awardees: readonly Awardee[],
  accountIds: Set<string>,
): Promise<Set<string>> {
  if (accountIds.size === 0) return new Set();

  const ids = awardees.map(({ nominationId }) => nominationId);
  const participantsById = await loadParticipants({ nominations }, ids);
  const isOwnApproval = ({ approved, personId }: Participant) => approved !== undefined && accountIds.has(personId);
  return new Set(ids.filter((id) => participantsById.get(id)?.some(isOwnApproval)));
}

/** Lists the decisions that a signer cannot sign, because of a conflict of interest. */
export async function listConflictingDecisionIds(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  decisions: readonly Decision[],
  signer: Person,
): Promise<string[]> {
  const waiting = decisions.filter(({ state }) => state === "waiting");
  if (waiting.length === 0) return [];
  const all = { awardees: waiting.flatMap(({ awardees }) => awardees) };
  const conflicting = new Set(await findConflictingAwardees(deps, all, signer));
  return waiting.flatMap(({ id, awardees }) => (awardees.some((one) => conflicting.has(one)) ? id : []));
}

/** An awardee names neither its nominating unit nor its alliance, so its nomination is read where they could matter. */
async function listOwnCaseIds(
  { nominations }: Pick<Deps, "nominations">,
  awardees: readonly Awardee[],
  judge: Judge,
): Promise<string[]> {
  const possible = awardees
    .map(({ nominationId, nominee, respelled }) => ({ nominationId, nominee, correctedName: respelled?.line.name }))
    .filter((one) => mayBeOwnCase([one.nominee.name, one.correctedName], judge));
  const found = possible.length > 0 ? await nominations.findMany(possible.map((one) => one.nominationId)) : [];
  const byId = new Map(found.map((one) => [one.id, one]));
  return possible.flatMap(({ nominationId, ...named }) => {
    const { ownerId = named.nominee.organisationId, allianceId } = byId.get(nominationId) ?? {};
    return isOwnCase({ ...named, ownerId, allianceId }, judge) ? [nominationId] : [];
  });
}
