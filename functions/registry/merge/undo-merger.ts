import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type AuthorisedRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { toLocalDate, isInForce } from "../../../schemas/values/dates.ts";
import { IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { actorFromSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { isPendingMerger, mergerLogFacts } from "../../../schemas/rules/registry/merger.rules.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { proposeChange } from "../proposals/propose-change.ts";
import { undoMergerForm } from "./merge.rules.ts";
import { UndoMergerPage } from "./undo-merger.page.tsx";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

/**
 * Cancels a merger that has not taken effect yet. As for the merger itself, a second approval is
 * needed if one of the alliances has a cluster voter.
 */
export async function undoMerger(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, seat: administrator, method, params, form }: AuthorisedRequest,
): Promise<Reply> {
  const { registry, clock } = deps;
  const today = toLocalDate(clock.now());
  const successor = await registry.findOrganisation(params["alliance"] ?? "");
  // The form was resubmitted and the merger is already cancelled.
  if (method === "POST" && successor?.until !== undefined && successor.until < successor.from)
    return seeOther(routes.registryLog());
  if (!successor || !isPendingMerger(successor, today))
    throw new NotFound("No pending merger was found for the alliance");

  const [predecessors, seats, { version }] = await Promise.all([
    registry.findOrganisations(successor.predecessors),
    mapInBatches(successor.predecessors, registry.listSeatsByOrganisation),
    deps.seatChanges.getLogHead(),
  ]);
  const needsApproval = seats
    .flat()
    .some((seat) => seat.role === "cluster-voter" && isInForce(seat, today));
  const merges = {
    heir: successor,
    before: predecessors.map(({ name }) => name),
    undone: true,
  } as const;
  const definition = undoMergerForm(pageContext.language);
  const parsed = definition.parse(form);
  const pageProps = {
    pageContext,
    merges,
    needsApproval,
    form: method === "GET" ? definition.blank() : parsed,
    formVersion: form.get("shown") ?? String(version),
  };
  if (method === "GET") return htmlReply(UndoMergerPage(pageProps));
  if (!parsed.values) return htmlReply(UndoMergerPage(pageProps), 422);
  const { reason } = parsed.values;
  if (!needsApproval) {
    const audit = { actor: actorFromSeat(administrator), facts: mergerLogFacts(merges, reason) };
    await registry.cancelMerger(successor.id, audit).catch((error: unknown) => {
      // A concurrent request cancelled it first.
      if (!(error instanceof IllegalMove)) throw error;
    });
    return seeOther(routes.registryLog());
  }
  const { person } = viewer;
  const proposed = await proposeChange(deps, {
    by: { person, seat: administrator },
    seat: administrator,
    leaving: person,
    next: person,
    signsAs: undefined,
    reason,
    formVersion: pageProps.formVersion,
    merges,
  });
  return proposed.outcome === "proposed"
    ? seeOther(`${routes.registry()}?proposed=${proposed.proposal.id}#proposals`)
    : htmlReply(UndoMergerPage({ ...pageProps, noApprover: true }), 409);
}

export const handler = page({
  name: "undo-merger",
  for: audiences.administrators,
  run: inject(dependencies, undoMerger),
});
