import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { formIdOf, mayReassign } from "../../nominations/follow/desk-acts.rules.ts";
import { backToDesk } from "../desk.rules.ts";
import { giveReview, reviewingSeats } from "../give-review.ts";
import { ReassignPage } from "./reassign.page.tsx";
import { readReassignment } from "./reassign.rules.ts";

/** Gives a review to another seat: chosen on GET, done on POST, once for each showing of the form. */
export const reassignStage =
  (world: Parameters<typeof giveReview>[0]) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const nomination = await world.nominations.find(params["id"] ?? "");
    if (!nomination) throw new NotFound("nomination");
    const stage = await world.nominations.stage(nomination.id, nomination.visit);
    const current = method === "GET" || form.get("form") === formIdOf(nomination);
    // Sent twice, or answered meanwhile: the list shows where it is now.
    if (!current) return seeOther(backToDesk("/desk", "changed"));
    if (!stage || stage.answer || !mayReassign(nomination)) throw new IllegalMove("no review");

    const choices = await reviewingSeats(world)(nomination, stage.stage);
    const body = await world.registry.organisation(stage.holder.organisationId);
    const facts = { frame, nomination, holder: body?.name ?? "", choices };
    if (method === "GET") return show(ReassignPage(facts));
    const read = readReassignment(form, choices);
    if (read.outcome === "incomplete") {
      const typed = { to: form.get("to") ?? "", reason: form.get("reason") ?? "" };
      return show(ReassignPage({ ...facts, typed, wrong: read.wrong }), 422);
    }

    await giveReview(world)(nomination, stage, read, seat);
    return seeOther(backToDesk("/desk", "reassigned"));
  };

export const handler = page({
  name: "reassign-stage",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(
    [
      providers.clock,
      providers.mailer,
      providers.mailRecords,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
      providers.sessions,
    ],
    reassignStage,
  ),
});
