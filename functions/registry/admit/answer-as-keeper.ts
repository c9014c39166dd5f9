import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { deskSeat, seatOf } from "../../platform/pure/permissions.ts";
import type { Reply } from "../../platform/reply.ts";
import { keptProvinces } from "../kept-provinces.ts";
import { answerRequest } from "./answer-request.ts";

const dependencies = [
  providers.clock,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** A cooperative's request, for whoever is signed in and keeps its province. */
export const answerAsKeeper =
  (world: DepsFrom<typeof dependencies>) =>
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
  ahead: ({ params: { organisation = "" } }) => providers.registry.get().organisation(organisation),
  run: inject(dependencies, answerAsKeeper),
});
