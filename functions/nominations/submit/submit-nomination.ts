import { outlineOf } from "../../../schemas/catalogue/outlines.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { checklist, describedAt } from "../checklist.rules.ts";
import { doubtsIn } from "../describe/doubts.rules.ts";
import { mayEdit } from "../editing.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { nextHolder } from "../next-holder.ts";
import { scaleFor } from "../scale-for.ts";
import { routeOf } from "./routes.rules.ts";
import { hindrances, submitDossier, type SubmittingWorld } from "../submit-dossier.ts";
import { SubmitNominationPage } from "./submit-nomination.page.tsx";

/** Everything once more before it goes out; the POST sends it. */
export const submitNomination =
  (world: SubmittingWorld) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { nomination, seat } = await findEditable(world)(visit.viewer, visit.params["id"]);
    const there = `/nominations/${nomination.id}`;
    if (visit.method === "GET") {
      return mayEdit(nomination) ? review(world, visit, nomination) : seeOther(there);
    }
    const done = await submitDossier(world)({
      nominationId: nomination.id,
      seat,
      seenVersion: Number(visit.form.get("seen") ?? Number.NaN),
    });
    switch (done.outcome) {
      case "submitted":
      case "already":
        return seeOther(`${there}?said=submitted`);
      case "closed":
        return seeOther(there);
      case "changed-meanwhile": {
        const now = await findEditable(world)(visit.viewer, nomination.id);
        return review(world, visit, now.nomination, "changed");
      }
      case "refused":
        return review(world, visit, nomination, "refused");
    }
  };

const review = async (
  world: Pick<World, "clock" | "digester" | "nominations" | "registry">,
  { frame }: SignedInVisit,
  nomination: Nomination,
  after?: "changed" | "refused",
): Promise<Reply> => {
  const { nominations, registry } = world;
  const [season, owner, files, events, obstacles] = await Promise.all([
    registry.season(nomination.seasonId),
    registry.organisation(nomination.ownerId),
    nominations.files(nomination.id),
    nominations.events(nomination.id),
    hindrances(world, nomination),
  ]);
  if (!season || !owner) throw new NotFound("season");
  const stage = routeOf(nomination, season, owner)[nomination.current];
  if (!stage) throw new NotFound("stage");
  const { holder, due } = await nextHolder(world)(nomination, stage.name);
  const [body, scale] = await Promise.all([
    registry.organisation(holder.organisationId),
    scaleFor(world)(nomination),
  ]);
  return show(
    SubmitNominationPage({
      frame,
      nomination,
      season,
      owner,
      list: checklist({ nomination, files, describedAt: describedAt(events), scale }),
      ...obstacles,
      doubts: doubtsIn(
        nomination,
        dayOf(world.clock.now()),
        outlineOf(nomination.award, nomination.nominee.kind, owner.kind),
      ),
      next: { place: body?.name ?? holder.organisationId, due },
      changed: after === "changed",
    }),
    after === "changed" ? 409 : after === "refused" ? 422 : 200,
  );
};

export const handler = page({
  name: "submit-nomination",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(
    [
      providers.clock,
      providers.digester,
      providers.executions,
      providers.links,
      providers.mailer,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
    ],
    submitNomination,
  ),
});
