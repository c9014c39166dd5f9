import type { Nomination } from "../../schemas/nomination.ts";
import { Id } from "../../schemas/primitives.ts";
import type { PersonRole } from "../../schemas/registry.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import { mayRead, ownerSeat, writerSeat } from "../platform/pure/permissions.ts";
import type { World } from "../ports/deps.ts";
import { lineOf } from "../../schemas/rules/award-history.rules.ts";

/**
 * A nomination that the viewer may read; for everybody else there is none. A closed one stays with its
 * alliance, also after that has merged: whoever reviews for the one in its place reads it.
 */
export const findReadable =
  (world: Pick<World, "nominations" | "registry">) =>
  async (viewer: Viewer, id: string | undefined): Promise<Nomination> => {
    const nomination = await found(world, id);
    if (!mayRead(viewer, nomination) && !(await reviewsAfter(world, viewer, nomination)))
      throw new NotFound("nomination");
    return nomination;
  };

const found = async (
  { nominations }: Pick<World, "nominations">,
  id: string | undefined,
): Promise<Nomination> => {
  const known = Id.safeParse(id);
  const nomination = known.success ? await nominations.find(known.data) : undefined;
  if (!nomination) throw new NotFound("nomination");
  return nomination;
};

const reviewsAfter = async (
  { registry }: Pick<World, "registry">,
  { seats }: Viewer,
  { allianceId }: Nomination,
): Promise<boolean> => {
  const reviewed = seats.filter(({ role }) => role === "reviewer");
  if (reviewed.length === 0) return false;
  const known = new Map((await registry.alliances()).map((one) => [one.id, one]));
  return reviewed.some(({ organisationId }) =>
    lineOf(organisationId, known).some(({ id }) => id === allianceId),
  );
};

/** A nomination that the viewer may change, with the seat by which. */
const findOwn =
  (world: Pick<World, "nominations">) =>
  async (
    viewer: Viewer,
    id: string | undefined,
  ): Promise<{ readonly nomination: Nomination; readonly seat: PersonRole }> => {
    const nomination = await found(world, id);
    const seat = ownerSeat(viewer, nomination);
    if (!seat) throw new NotFound("nomination");
    return { nomination, seat };
  };

/** One that the viewer prepares: the own cooperative's, or one that the viewer writes for a cooperative. */
export const findEditable =
  (world: Pick<World, "nominations">) =>
  async (
    ...asked: Parameters<ReturnType<typeof findOwn>>
  ): ReturnType<ReturnType<typeof findOwn>> => {
    const [viewer, id] = asked;
    const nomination = await found(world, id);
    const seat = ownerSeat(viewer, nomination) ?? writerSeat(viewer, nomination);
    if (!seat) throw new NotFound("nomination");
    return { nomination, seat };
  };
