import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isPendingMerger, mergerLogFacts } from "#schemas/rules/registry/merger.rules.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { proposeChange } from "../second-approval/propose-change.ts";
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
 * Cancels a merger that has not taken effect yet. As for the merger itself, a second approval is needed if one of the
 * alliances has a cluster voter.
 */
export async function undoMerger(
  deps: DepsFrom<typeof dependencies>,
  request: AuthorisedRequest<{ alliance: string }>,
): Promise<Reply> {
  const { pageContext, viewer, seat: administrator, method, params, form } = request;
  const { registry, clock } = deps;
  const today = toLocalDate(clock.now());
  const successor = await registry.findOrganisation(params.alliance);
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
  const needsApproval = seats.flat().some((seat) => seat.role === "cluster-voter" && isInForce(seat, today));
  const merges = {
    heir: successor,
    before: predecessors.map(({ name }) => name),
    undone: true,
  } as const;
  const formVersion = form.get("shown") ?? String(version);
  const pageProps = { merges, needsApproval, formVersion };
  return serveForm(request, {
    form: undoMergerForm(pageContext.language),
    render: (state) => UndoMergerPage({ ...pageProps, form: state }),
    save: async ({ reason }, posted) => {
      if (!needsApproval) {
        const audit = {
          actor: actorFromSeat(administrator),
          facts: mergerLogFacts(merges, reason),
        };
        await registry.cancelMerger(successor.id, audit).catch((error: unknown) => {
          // A concurrent request cancelled it first.
          if (!(error instanceof IllegalMove)) throw error;
        });
        return routes.registryLog();
      }
      const { person } = viewer;
      const proposed = await proposeChange(deps, {
        by: { person, seat: administrator },
        seat: administrator,
        leaving: person,
        next: person,
        signsAs: undefined,
        reason,
        formVersion,
        merges,
      });
      return proposed.outcome === "proposed"
        ? `${routes.registry()}?proposed=${proposed.proposal.id}#proposals`
        : htmlReply(pageContext, UndoMergerPage, { ...pageProps, form: posted, noApprover: true }, 409);
    },
  });
}

export const handler = page({
  name: "undo-merger",
  for: audiences.administrators,
  run: inject(dependencies, undoMerger),
});
