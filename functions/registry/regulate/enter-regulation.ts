import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { proposeChange } from "../propose-change.ts";
import { rehearse } from "../rehearse.ts";
import { readRegulation, type RegulationError, typedRegulation } from "./regulation-form.rules.ts";
import { RegulationPage } from "./regulation.page.tsx";
import { RehearseRegulationPage } from "./rehearse-regulation.page.tsx";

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
 * Takes a new rule of votes: the form, then what it would have changed in past sessions, and from there the
 * proposal. It counts when a second person agrees.
 */
export const enterRegulation =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const today = dayOf(world.clock.now());
    const [standing, clusters] = await Promise.all([
      world.registry.regulations(),
      world.registry.clusters(Number(today.slice(0, 4))),
    ]);
    const typed = typedRegulation(form);
    const fill = (errors: readonly RegulationError[], status?: number) =>
      show(RegulationPage({ frame, today, standing, clusters, form: typed, errors }), status);
    const step = form.getAll("step").join();
    if (method === "GET" || step === "edit") return fill([]);

    const read = readRegulation(typed, { standing, today, clusters });
    if (read.outcome === "incomplete") return fill(read.errors, 422);
    const { regulation } = read;
    const rehearsed = async (alone: boolean) => {
      const [rehearsal, { version }] = await Promise.all([
        rehearse(world)(regulation, form.get("after") ?? ""),
        world.seatChanges.end(),
      ]);
      const shown = String(version);
      return RehearseRegulationPage({ frame, regulation, rehearsal, form: typed, shown, alone });
    };
    if (step !== "propose") return show(await rehearsed(false));
    const { person } = viewer;
    const proposed = await proposeChange(world)({
      by: { person, seat },
      next: person,
      signsAs: undefined,
      shown: form.get("shown") ?? "",
      // Whoever may enter one may agree to another's.
      seat: { role: "desk", organisationId: nationalAllianceId },
      reason: regulation.note,
      regulates: regulation,
    });
    return proposed.outcome === "proposed"
      ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
      : show(await rehearsed(true), 409);
  };

export const handler = page({
  name: "enter-regulation",
  for: "signed-in",
  run: inject(dependencies, enterRegulation),
});
