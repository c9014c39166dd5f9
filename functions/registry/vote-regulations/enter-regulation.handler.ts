import * as providers from "#functions/adapters/providers.ts";
import { suggestAwardYear } from "#functions/campaigns/award-year.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { proposeChange } from "../second-approval/propose-change.ts";
import { proposedPath } from "../second-approval/proposed-path.rules.ts";
import { findOtherProposers, regulationSeat } from "./find-other-proposers.ts";
import { findConflictError, regulationForm, toRegulation } from "./regulation-form.rules.ts";
import { RegulationPage } from "./regulation.page.tsx";
import { noRuleChange } from "./rule-change-form.rules.ts";
import { SimulateRegulationPage } from "./simulate-regulation.page.tsx";
import { simulateRegulation } from "./simulate-regulation.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

type RegulationDeps = DepsFrom<typeof dependencies>;

/**
 * Handles entry of a new voting regulation in three steps: the form, a simulation on past sessions and the proposal. It
 * applies only after a second approval.
 */
export async function enterRegulation(deps: RegulationDeps, request: AuthorisedRequest): Promise<Reply> {
  const { pageContext, viewer, form } = request;
  const today = toLocalDate(deps.clock.now());
  const [existingRegulations, clusters, otherProposers] = await Promise.all([
    deps.registry.listRegulations(),
    suggestAwardYear(deps, today).then((year) => deps.registry.listClusters(year)),
    findOtherProposers(deps, viewer.person),
  ]);
  const context = { existingRegulations, today, clusters };
  const step = form.getAll("step").join();

  return serveForm(request, {
    form: regulationForm(pageContext.language, context),
    defaults: noRuleChange,
    isGoingBack: step === "edit",
    render: (state) => RegulationPage({ hasClusters: clusters.length > 0, otherProposers, form: state }),
    save: async (values, posted) => {
      const regulation = toRegulation(values, context);
      const conflict = findConflictError(pageContext.language, regulation, existingRegulations);
      if (conflict) return { errors: conflict };

      const showSimulation = async (status: number) => {
        const props = { ...(await loadSimulation(deps, regulation, form)), form: posted, otherProposers };
        return htmlReply(pageContext, SimulateRegulationPage, props, status);
      };
      if (step !== "propose") return showSimulation(200);

      const proposed = await proposeRegulation(deps, request, regulation);
      return proposed.outcome === "proposed" ? proposedPath(viewer, proposed.proposal) : showSimulation(409);
    },
  });
}

async function loadSimulation(deps: RegulationDeps, regulation: VoteRegulation, form: URLSearchParams) {
  const [simulation, { version }] = await Promise.all([
    simulateRegulation(deps, regulation, form.get("after") ?? ""),
    deps.seatChanges.getLogHead(),
  ]);
  return { regulation, simulation, formVersion: String(version) };
}

function proposeRegulation(
  deps: RegulationDeps,
  { viewer: { person }, seat, form }: AuthorisedRequest,
  regulation: VoteRegulation,
) {
  return proposeChange(deps, {
    by: { person, seat },
    next: person,
    signsAs: undefined,
    formVersion: form.get("shown") ?? "",
    seat: regulationSeat,
    reason: regulation.note,
    regulates: regulation,
  });
}

export const handler = page({
  name: "enter-regulation",
  for: audiences.desk,
  run: inject(dependencies, enterRegulation),
});
