import { clock, mailer, nominations, publicUrl, registry } from "../../adapters/real-world.ts";
import { given } from "../../frame/given.ts";
import { page, type SignedInVisit } from "../../frame/page.ts";
import { NotFound } from "../../frame/pure/errors.ts";
import { deskSeat, seatOf } from "../../frame/pure/permissions.ts";
import type { Reply } from "../../frame/reply.ts";
import type { World } from "../../world.ts";
import { keptProvinces } from "../kept-provinces.ts";
import { answerRequest } from "./answer-request.ts";

/** A cooperative's request, for whoever is signed in and keeps its province. */
export const answerAsKeeper =
  (world: Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { viewer, params } = visit;
    const [provinces, unit] = await Promise.all([
      keptProvinces(world)(viewer),
      world.registry.organisation(params["organisation"] ?? ""),
    ]);
    const seat = deskSeat(viewer) ?? seatOf(viewer, ["reviewer"]);
    if (!seat || !unit || !provinces.includes(unit.province)) throw new NotFound("unit");
    return answerRequest(world)(visit, unit, { person: viewer.person, seat });
  };

export const handler = page({
  name: "answer-as-keeper",
  for: "signed-in",
  ahead: ({ params: { organisation = "" } }) => registry().organisation(organisation),
  run: given({ clock, mailer, nominations, publicUrl, registry }, answerAsKeeper),
});
