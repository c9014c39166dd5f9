import type { Nomination } from "#schemas/nominations/nomination.ts";
import { listWaiting, type Waiting } from "../plan/waiting.ts";
import { currentRoles, type Directory, findByAddress, groupOf } from "../world/directory.ts";
import type { World } from "../world/world.ts";

export const listUnfinished = (world: World): Waiting[] => listWaiting(world).filter(({ kind }) => kind !== "draft");

/** A bloc that has voted takes no new member, and no bloc takes a unit that has ended. */
export function hasNoBlocLeft(world: World, id: string): boolean {
  const { records } = world;
  const nomination = listWithoutBloc(world).find((one) => one.id === id);
  if (!nomination) return false;
  const { allianceId, seasonId } = nomination;
  const until = records.find("organisation", getBlocMemberId(nomination))?.until;
  if (until !== undefined && until < world.today()) return true;
  const { year } = inSeason(world, seasonId);
  const voted = new Set([...records.all("session"), ...records.all("meeting")].map(({ clusterId }) => clusterId));
  return records
    .all("cluster")
    .filter((bloc) => bloc.allianceId === allianceId && bloc.year === year && !bloc.dissolved)
    .every((bloc) => voted.has(bloc.id));
}

/** A province may have opened next year's season, which has its own blocs. */
const inSeason = (world: Directory, seasonId: string): Directory => ({
  ...world,
  year: world.records.find("season", seasonId)?.year ?? world.year,
});

/** A unit's dossier competes as its nominee, even after it has passed to a successor. */
export const getBlocMemberId = ({ allianceId, nominee, ownerId }: Nomination): string =>
  ownerId === allianceId ? ownerId : nominee.organisationId;

export const listWithoutBloc = (world: Directory) =>
  world.records
    .all("nomination")
    .filter(({ award, state }) => award === "FLAG_PROVINCE" && state === "in-stage")
    .filter(({ route, current }) => route[current]?.name === "cluster-vote")
    .filter((one) => !groupOf(inSeason(world, one.seasonId), getBlocMemberId(one)));

/** All work has ended, and the successor of the holder who is gone has the seat. */
export function checkFinished(world: World): void {
  const { records, setbacks } = world;
  for (const { kind, id, state, nominationIds } of listUnfinished(world)) {
    const stall = records.all("stall").find((one) => nominationIds.includes(one.stall?.nominationId ?? ""))?.stall;
    const cause = stall ? `, stalled as “${stall.kind}”` : "";
    world.fail(
      "everything finishes",
      `${kind}: ${state}`,
      `The ${kind} ${id} is still “${state}” on ${world.today()}${cause}`,
    );
  }
  const { email = "", seats = [] } = setbacks.successor ?? {};
  const held = currentRoles(world).filter(({ personId }) => personId === findByAddress(world, email)?.id);
  const replaced = seats.find((seat) =>
    held.some(({ role, organisationId }) => role === seat.role && organisationId === seat.organisationId),
  );
  if (replaced) world.coverage.noteWayBack("replaced holder");
  else if (seats.length > 0)
    world.fail(
      "everything finishes",
      "successor",
      `${email} has not succeeded ${setbacks.gone?.email} by ${world.today()}`,
    );
}
