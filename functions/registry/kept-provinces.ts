import type { Actor } from "../../schemas/event.ts";
import type { Organisation } from "../../schemas/registry.ts";
import { dayOf, inForce } from "../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../platform/pure/errors.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import { isListed } from "../platform/pure/listed.ts";
import { actorIn, deskSeat, seatOf } from "../platform/pure/permissions.ts";
import type { World } from "../ports/deps.ts";

/**
 * The provinces whose cooperatives and officers somebody keeps: all for the desk and administrators, the
 * own for a provincial reviewer. Nobody else gets further.
 */
export const keptProvinces =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async (viewer: Viewer): Promise<readonly string[]> => {
    const today = dayOf(clock.now());
    const reviewed = viewer.seats
      .filter(({ role }) => role === "reviewer")
      .map(({ organisationId }) => organisationId);
    const kept = (await registry.alliances())
      .filter((alliance) => inForce(alliance, today))
      .filter(({ id }) => deskSeat(viewer) !== undefined || reviewed.includes(id))
      .map(({ province }) => province);
    if (kept.length === 0) throw new Forbidden("registry");
    return kept.toSorted((one, two) => one.localeCompare(two, "vi"));
  };

/** An organisation on record that somebody may keep; to anybody else there is none. */
export const keptOrganisation =
  (world: Pick<World, "clock" | "registry">) =>
  async (viewer: Viewer, id: string): Promise<Organisation> => {
    const [provinces, found] = await Promise.all([
      keptProvinces(world)(viewer),
      world.registry.organisation(id),
    ]);
    return keptIn(provinces, viewer, found);
  };

/** The same where it and the provinces are known; throws `NotFound`. */
export const keptIn = (
  provinces: readonly string[],
  viewer: Viewer,
  found: Organisation | undefined,
): Organisation => {
  const mayKeep = found && (deskSeat(viewer) !== undefined || provinces.includes(found.province));
  if (!mayKeep || !isListed(found)) throw new NotFound("organisation");
  return found;
};

/** Who keeps the registry, as its log names them. */
export const keeperOf = (viewer: Viewer): Actor => {
  const seat = seatOf(viewer, ["administrator", "desk", "reviewer"]);
  return seat ? actorIn(seat) : { kind: "system" };
};

/** Whether dossiers of a unit are on their way, so that it cannot end; drafts are not. */
export const isBusy =
  ({ nominations }: Pick<World, "nominations">) =>
  async (id: string): Promise<boolean> =>
    (await nominations.begunBy(id, "")).some(
      ({ state }) => state === "in-stage" || state === "returned",
    );
