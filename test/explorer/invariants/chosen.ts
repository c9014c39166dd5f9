import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { currentRoles, successorOf } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

/**
 * A chosen dossier keeps its nominee, apart from typos and registered names. It ends without its award or submission
 * only by a vote, its appraisal, an established officer's withdrawal, a lapse, or two people. `watchConfirmations`
 * checks that those two are independent.
 */
export function checkChosen(world: World, changes: readonly Change[]): void {
  const { records, coverage, fail } = world;
  for (const { kind, before, after } of changes) {
    if (kind === "decision" && !before) {
      const cancelled = records.all("decision").flatMap((one) => (one.cancelled ? one.awardees : []));
      const isRedraft = after.awardees.some((one) => cancelled.some((old) => old.nominationId === one.nominationId));
      if (isRedraft) coverage.noteWayBack("redraft");
    }
    if (kind !== "nomination" || !before || before.state === "closed") continue;
    if (before.refusal && !after.refusal && !records.find("proposal", before.refusal.proposalId)?.answer)
      fail("a vote stands", "refusal", `The refusal of ${after.id} was dropped without an answer`);
    if (!isChosen(world, before)) continue;
    if (!keepsNominee(world, before, after))
      fail("a vote stands", "nominee", `${after.id} was chosen for ${before.nominee.name}, and now names another`);
    if (after.ending !== "rejected" && after.ending !== "withdrawn") continue;
    if (after.refusal && after.ending === "rejected") coverage.noteWayBack("late refusal");
    if (!isRightlyEnded(world, after)) fail("a vote stands", after.ending, `One person ended the chosen ${after.id}`);
  }
}

export function isChosen({ records }: World, { id, route, current }: Nomination): boolean {
  const stages = route.map(({ name }) => name);
  const announced = records.all("session").flatMap(({ state, results }) => (state === "announced" ? results : []));
  const confirmed = records.all("meeting").flatMap((meeting) => (meeting.confirmed ? meeting.entries : []));
  return (
    stages.slice(0, current).includes("cluster-vote") ||
    stages.slice(0, current + 1).includes("council-vote") ||
    announced.some(({ candidates }) => candidates.some((one) => one.nominationId === id && one.outcome === "chosen")) ||
    confirmed.some(({ nominationId, rank }) => nominationId === id && rank !== undefined)
  );
}

function keepsNominee(world: World, { nominee: was }: Nomination, { nominee, correctedName }: Nomination): boolean {
  const unit = world.records.find("organisation", nominee.organisationId);
  const registered = nominee.kind === "collective" && unit ? [unit.name, ...(unit.calledBefore ?? [])] : [];
  const isSame = (name: string) => [was.name, ...registered].some((one) => countEdits(fold(one), fold(name)) <= 2);
  return (
    nominee.kind === was.kind &&
    successorOf(world, nominee.organisationId) === successorOf(world, was.organisationId) &&
    isSame(nominee.name) &&
    isSame(correctedName ?? nominee.name)
  );
}

const fold = (name: string): string =>
  name
    .toLowerCase()
    .normalize("NFD")
    .replaceAll("đ", "d")
    .replaceAll(/[^a-z0-9]/gu, "");

/** The Levenshtein distance. */
function countEdits(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, index) => index);
  for (let i = 0; i < one.length; i += 1) {
    const next = [i + 1];
    for (let j = 0; j < other.length; j += 1)
      next.push(Math.min(next[j]! + 1, row[j + 1]! + 1, row[j]! + Number(one[i] !== other[j])));
    row = next;
  }
  return row.at(-1)!;
}

function isRightlyEnded(world: World, { id, ownerId, route, current }: Nomination): boolean {
  const events = world.records.all("event").filter(({ nominationId }) => nominationId === id);
  const actor = events.findLast(({ kind }) => kind === "rejected" || kind === "withdrawn")?.actor;
  if (actor?.kind !== "person") return false;
  if (actor.role === "officer") return isEstablished(world, actor.personId, ownerId, events);
  const isApproved = world.records
    .all("proposal")
    .some(
      ({ refuses, answer }) =>
        refuses?.nominationId === id && answer?.given === "agreed" && answer.by.personId !== actor.personId,
    );
  return isApproved || route[current]?.name === "appraisal";
}

function isEstablished(world: World, personId: string, unitId: string, events: readonly NominationEvent[]): boolean {
  const submitter = events.find(({ kind }) => kind === "submitted")?.actor;
  const hasHeldSeat = currentRoles(world).some(
    (seat) => seat.personId === personId && seat.organisationId === unitId && seat.from <= world.today(-30),
  );
  const { ties = [] } = world.records.find("person", personId) ?? {};
  return (
    (hasHeldSeat || (submitter?.kind === "person" && submitter.personId === personId)) &&
    ties.every(({ until }) => until === undefined || until < world.today())
  );
}
