/*
 * The finishing phase's two setbacks: one holder never acts again, and nobody signs one dossier.
 */

import { byId, type Chooser } from "../chooser.ts";
import { inventAddress, inventName } from "../forms/answers.ts";
import type { Move } from "../moves/step.ts";
import { currentRoles, describePerson, findPerson } from "../world/directory.ts";
import { national } from "../world/registry.ts";
import type { World } from "../world/world.ts";
import { administrator, send, visit } from "./scenes.ts";
import { listWaiting, type Waiting } from "./waiting.ts";

/** Officers and voters are many, but the office depends on these. */
const keyRoles = new Set(["chairman", "desk", "administrator", "reviewer"]);

/** Picks a holder of waiting work, and has somebody else propose one successor for their seats. */
export function* loseHolder(world: World, chooser: Chooser): Generator<Move> {
  if (world.traits.includes("two-people")) return;
  const seatsOf = (id: string) =>
    currentRoles(world).filter(({ personId, isStandIn }) => personId === id && !isStandIn);
  const holders = [administrator, ...listWaiting(world).flatMap((waiting) => waiting.holders)];
  const people = [...new Set(holders.flatMap((who) => findPerson(world, who) ?? []))];
  const gone = chooser.pick("gone", people, byId, ({ id }) =>
    Math.max(0, ...seatsOf(id).map(({ role }) => (keyRoles.has(role) ? 10 : 1))),
  );
  if (!gone) return;
  const seats = seatsOf(gone.id);
  const successor = { email: inventAddress(chooser), name: inventName(chooser) };
  Object.assign(world.setbacks, { gone, successor: { email: successor.email, seats } });
  world.tell(`${describePerson(world, gone)} is gone for good`);
  const proposer = ["administrator", "chairman", "council-chair"]
    .flatMap((wanted) => currentRoles(world).filter(({ role }) => role === wanted))
    .find(({ personId }) => personId !== gone.id);
  const named = { email: [successor.email], name: [successor.name] };
  if (proposer?.role === "administrator")
    for (const { role, organisationId } of seats)
      yield send(proposer.personId, `/registry/roles/${organisationId}/${role}`, { from: [gone.id], ...named });
  // A head cannot hand a seat over, and can only propose a further administrator.
  else if (seats.some(isAdministrator))
    yield send(proposer?.personId, `/registry/organisations/${national}/people`, {
      ...named,
      role: ["administrator"],
      reason: ["Quản trị viên đã nghỉ việc (mẫu)."],
    });
}

const isAdministrator = ({ role, organisationId }: { role: string; organisationId: string }) =>
  role === "administrator" && organisationId === national;

/** Marks one name of a draft that waits for its signature, unless one is marked. */
export function markUnfitDossier(world: World, chooser: Chooser): void {
  const drafts = world.records.all("decision").filter(({ state, amends }) => state === "waiting" && !amends);
  const ids = drafts.flatMap(({ awardees }) => awardees.map(({ nominationId }) => nominationId));
  world.setbacks.unfitId ??= chooser.pick("unfit", ids);
}

const countReturns = ({ records, setbacks }: World): number =>
  records
    .all("decision")
    .filter(({ cancelled }) => cancelled?.why === "by-signer")
    .filter(({ awardees }) => awardees.some(({ nominationId }) => nominationId === setbacks.unfitId)).length;

/** Such a draft is no progress, so days pass until a newly appointed chairman may approve the refusal. */
export const isFutileDraft = (world: World, { kind, nominationIds }: Waiting): boolean =>
  kind === "decision" && nominationIds.includes(world.setbacks.unfitId ?? "") && countReturns(world) > 2;

/**
 * The desk drafts the returned decision once more. After the second return, it goes from its task to
 * the dossier, and from there to the refusal. That page tells a recused officer to ask an administrator.
 */
export function* planAwardRefusal(world: World, task: Extract<Move, { move: "task" }>): Generator<Move> {
  const { unfitId = "" } = world.setbacks;
  const isSettled = () => {
    const { state = "closed", refusal } = world.records.find("nomination", unfitId) ?? {};
    return state === "closed" || refusal !== undefined;
  };
  if (isSettled() || countReturns(world) < 2) return;
  const toward = [`/nominations/${unfitId}`, `/desk/nominations/${unfitId}/refuse`];
  const refusing = { toward, goal: "/desk/nominations/{id}/refuse", sending: "once" } as const;
  yield { ...task, ...refusing };
  for (const { personId } of currentRoles(world).filter(isAdministrator))
    if (!isSettled() && personId !== world.setbacks.gone?.id)
      yield visit(personId, `/nominations/${unfitId}`, refusing);
}

/** A head could only add a successor. Until the old seat ends, nobody else may withdraw a refusal that she proposed. */
export function* endGoneAdministrator(world: World): Generator<Move> {
  const administrators = currentRoles(world).filter(isAdministrator);
  const gone = administrators.find(({ personId }) => personId === world.setbacks.gone?.id);
  const successor = administrators.find((one) => one !== gone);
  if (!gone || !successor) return;

  const fields = { from: [gone.personId], reason: ["Quản trị viên đã nghỉ việc (mẫu)."] };
  yield send(successor.personId, `/registry/roles/${national}/administrator/end`, fields);
}
