import type { Decision } from "../../schemas/decision.ts";
import { Id } from "../../schemas/primitives.ts";
import type { PersonRole } from "../../schemas/registry.ts";
import { Forbidden, NotFound } from "../platform/pure/errors.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import { deskSeat } from "../platform/pure/permissions.ts";
import type { World } from "../ports/deps.ts";

/** A decision for the desk, by the id of an address; anybody else is refused, found or not. */
export const findDecision =
  ({ decisions }: Pick<World, "decisions">) =>
  async (
    viewer: Viewer,
    id: string | undefined,
  ): Promise<{ readonly decision: Decision; readonly seat: PersonRole }> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const known = Id.safeParse(id);
    const decision = known.success ? await decisions.find(known.data) : undefined;
    if (!decision) throw new NotFound("decision");
    return { decision, seat };
  };
