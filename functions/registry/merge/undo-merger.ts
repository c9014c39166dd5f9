import { Line } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf, inForce } from "../../../schemas/values/dates.ts";
import { Forbidden, IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { actorIn, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { isToCome, mergerFacts } from "../../../schemas/rules/merger.rules.ts";
import { proposeChange } from "../propose-change.ts";
import { UndoMergerPage } from "./undo-merger.page.tsx";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

/**
 * Takes a merger back whose day has not come. Where one of the alliances votes in a cluster, a second person has
 * to agree, as to the merger itself.
 */
export const undoMerger =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const administrator = seatOf(viewer, ["administrator"]);
    if (!administrator) throw new Forbidden("administrator");
    const { registry, clock } = world;
    const today = dayOf(clock.now());
    const heir = await registry.organisation(params["alliance"] ?? "");
    // The same form, sent before, has taken it back.
    if (method === "POST" && heir?.until !== undefined && heir.until < heir.from)
      return seeOther("/registry/log");
    if (!heir || !isToCome(heir, today)) throw new NotFound("merger");

    const [before, seats, { version }] = await Promise.all([
      registry.organisations(heir.predecessors),
      fewAtOnce(heir.predecessors, registry.seatsAt),
      world.seatChanges.end(),
    ]);
    const votes = seats
      .flat()
      .some((seat) => seat.role === "cluster-voter" && inForce(seat, today));
    const merges = { heir, before: before.map(({ name }) => name), undone: true } as const;
    const reason = Line.parse(form.get("reason") ?? "");
    const shown = { frame, merges, votes, reason, shown: form.get("shown") ?? String(version) };
    if (method === "GET") return show(UndoMergerPage(shown));
    if (reason.length < 5 || reason.length > 500)
      return show(UndoMergerPage({ ...shown, problem: "reason" }), 422);
    if (!votes) {
      const word = { actor: actorIn(administrator), facts: mergerFacts(merges, reason) };
      await registry.unmerge(heir.id, word).catch((error: unknown) => {
        // Somebody else did it at this moment.
        if (!(error instanceof IllegalMove)) throw error;
      });
      return seeOther("/registry/log");
    }
    const { person } = viewer;
    const proposed = await proposeChange(world)({
      by: { person, seat: administrator },
      seat: administrator,
      leaving: person,
      next: person,
      signsAs: undefined,
      reason,
      shown: shown.shown,
      merges,
    });
    return proposed.outcome === "proposed"
      ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
      : show(UndoMergerPage({ ...shown, problem: "alone" }), 409);
  };

export const handler = page({
  name: "undo-merger",
  for: "signed-in",
  run: inject(dependencies, undoMerger),
});
