import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation, PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isPendingMerger, type Merger, mergerLogFacts } from "#schemas/rules/registry/merger.rules.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { answerLoggedAct } from "../answer-logged-act.ts";
import { proposedPath } from "../second-approval/proposed-path.rules.ts";
import { undoMergerForm } from "./merge.rules.ts";
import { proposeMerger } from "./propose-merger.ts";
import { UndoMergerPage } from "./undo-merger.page.tsx";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

type UndoDeps = DepsFrom<typeof dependencies>;

/**
 * Cancels a merger that has not taken effect yet. As for the merger itself, a second approval is needed if one of the
 * alliances has a cluster voter.
 */
export async function undoMerger(deps: UndoDeps, request: AuthorisedRequest<{ alliance: string }>): Promise<Reply> {
  const { pageContext, viewer, seat, method, params, form } = request;
  const today = toLocalDate(deps.clock.now());
  const successor = await deps.registry.findOrganisation(params.alliance);
  if (method === "POST" && successor && isCancelled(successor)) return compareWithLog(deps, request, successor);
  if (!successor || !isPendingMerger(successor, today))
    throw new NotFound("No pending merger was found for the alliance");

  const { merges, needsApproval, logVersion } = await loadCancellation(deps, successor, today);
  const formVersion = form.get("shown") ?? String(logVersion);
  const pageProps = { merges, needsApproval, formVersion };

  return serveForm(request, {
    form: undoMergerForm(pageContext.language),
    render: (state) => UndoMergerPage({ ...pageProps, form: state }),
    save: async ({ reason }, posted) => {
      if (!needsApproval) {
        const isCancelledNow = await cancelMerger(deps, merges, reason, seat);
        return isCancelledNow ? routes.registryLog() : compareWithLog(deps, request, successor);
      }

      const proposed = await proposeMerger(deps, request, { merges, reason, formVersion });
      if (proposed.outcome === "proposed") return proposedPath(viewer, proposed.proposal);
      return htmlReply(pageContext, UndoMergerPage, { ...pageProps, form: posted, noApprover: true }, 409);
    },
  });
}

function compareWithLog(
  deps: UndoDeps,
  { pageContext, form }: AuthorisedRequest,
  { id }: Organisation,
): Promise<Reply> {
  return answerLoggedAct(deps, pageContext, routes.registryLog(), {
    form: undoMergerForm(pageContext.language).parse(form),
    isAbout: ({ kind, facts }) => kind === "unmerged" && facts.organisation === id,
  });
}

/** The successor of a cancelled merger stays in the registry, but ends before it begins. */
const isCancelled = ({ from, until }: Organisation): boolean => until !== undefined && until < from;

async function loadCancellation({ registry, seatChanges }: UndoDeps, successor: Organisation, today: LocalDate) {
  const [predecessors, seats, { version }] = await Promise.all([
    registry.findOrganisations(successor.predecessors),
    mapInBatches(successor.predecessors, registry.listSeatsByOrganisation),
    seatChanges.getLogHead(),
  ]);

  return {
    merges: { heir: successor, before: predecessors.map(({ name }) => name), undone: true } as const,
    needsApproval: seats.flat().some((seat) => seat.role === "cluster-voter" && isInForce(seat, today)),
    logVersion: version,
  };
}

async function cancelMerger(
  { registry }: UndoDeps,
  merges: Merger,
  reason: string,
  seat: PersonRole,
): Promise<boolean> {
  const audit = { actor: actorFromSeat(seat), facts: mergerLogFacts(merges, reason) };
  try {
    await registry.cancelMerger(merges.heir.id, audit);
    return true;
  } catch (error) {
    // A concurrent request cancelled it first.
    if (error instanceof IllegalMove) return false;
    throw error;
  }
}

export const handler = page({
  name: "undo-merger",
  for: audiences.administrators,
  run: inject(dependencies, undoMerger),
});
