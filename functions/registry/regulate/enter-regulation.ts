import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { proposeChange } from "../propose-change.ts";
import { simulateRegulation } from "../simulate-regulation.ts";
import {
  parseRegulationForm,
  type RegulationError,
  readRegulationForm,
} from "./regulation-form.rules.ts";
import { RegulationPage } from "./regulation.page.tsx";
import { SimulateRegulationPage } from "./simulate-regulation.page.tsx";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

/**
 * Handles entry of a new voting regulation in three steps: the form, a simulation on past sessions
 * and the proposal. It applies only after a second approval.
 */
export const enterRegulation =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({ pageContext, viewer, method, form }: SignedInRequest): Promise<Reply> => {
    const seat = findDeskSeat(viewer);
    if (!seat) throw new Forbidden("Only the desk may enter a regulation");
    const today = toLocalDate(deps.clock.now());
    const [existingRegulations, clusters] = await Promise.all([
      deps.registry.listRegulations(),
      deps.registry.listClusters(Number(today.slice(0, 4))),
    ]);
    const formInput = readRegulationForm(form);
    const showForm = (errors: readonly RegulationError[], status?: number) =>
      htmlReply(
        RegulationPage({
          pageContext,
          today,
          existingRegulations,
          clusters,
          form: formInput,
          errors,
        }),
        status,
      );
    const step = form.getAll("step").join();
    if (method === "GET" || step === "edit") return showForm([]);

    const parsed = parseRegulationForm(formInput, { existingRegulations, today, clusters });
    if (parsed.outcome === "incomplete") return showForm(parsed.errors, 422);
    const { regulation } = parsed;
    const renderSimulation = async (noApprover: boolean) => {
      const [simulation, { version }] = await Promise.all([
        simulateRegulation(deps)(regulation, form.get("after") ?? ""),
        deps.seatChanges.getLogHead(),
      ]);
      const formVersion = String(version);
      return SimulateRegulationPage({
        pageContext,
        regulation,
        simulation,
        form: formInput,
        formVersion,
        noApprover,
      });
    };
    if (step !== "propose") return htmlReply(await renderSimulation(false));
    const { person } = viewer;
    const proposed = await proposeChange(deps)({
      by: { person, seat },
      next: person,
      signsAs: undefined,
      formVersion: form.get("shown") ?? "",
      // Anyone who may enter a regulation may also approve another person's.
      seat: { role: "desk", organisationId: nationalAllianceId },
      reason: regulation.note,
      regulates: regulation,
    });
    return proposed.outcome === "proposed"
      ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
      : htmlReply(await renderSimulation(true), 409);
  };

export const handler = page({
  name: "enter-regulation",
  for: "signed-in",
  run: inject(dependencies, enterRegulation),
});
