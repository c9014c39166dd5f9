import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation, Person, RoleName } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { actorFromSeat, findViewerSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import type { Deps } from "../../ports/deps.ts";
import { loadManagedOrganisation } from "../managed-provinces.ts";
import { notifyNewHolder } from "../notify-new-holder.ts";
import { assignRoles } from "../assign-roles.ts";
import { findOrBuildPerson } from "../find-or-build-person.ts";
import { proposeChange } from "../propose-change.ts";
import { isGuardedSeat } from "../../../schemas/rules/seat-log.rules.ts";
import { needsSecondApproval } from "../second-approval.ts";
import { type RoleIneligibility, findRoleIneligibility } from "../ineligibility.rules.ts";
import { AppointPage } from "./appoint.page.tsx";
import {
  type AppointError,
  parseAppointForm,
  assignableRoles,
  readAppointForm,
} from "./appoint.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

type AppointDeps = DepsFrom<typeof dependencies>;

/**
 * Assigns roles to a person without replacing a current holder. A decision-making or voting role
 * needs a second approval, except during the initial setup of the system.
 */
export const appointPerson =
  (deps: AppointDeps) =>
  async ({ pageContext, viewer, method, params, query, form }: SignedInRequest): Promise<Reply> => {
    const organisation = await loadManagedOrganisation(deps)(viewer, params["organisation"] ?? "");
    const administrator = findViewerSeat(viewer, ["administrator"]);
    const roles = assignableRoles(organisation, administrator !== undefined);
    const actingSeat = administrator ?? findViewerSeat(viewer, ["desk", "reviewer"]);
    if (!actingSeat || roles.length === 0)
      throw new Forbidden("The viewer may not assign any role at this organisation");
    const formInput = readAppointForm(method === "GET" ? query : form);
    const fromList =
      administrator !== undefined && (query.has("role") || form.get("to") === "registry");
    const guardedRole = roles.find((role) => isGuardedSeat({ role }));
    const needsApproval =
      guardedRole !== undefined &&
      (await needsSecondApproval(deps)({ role: guardedRole }, viewer.person));
    const pageProps = {
      pageContext,
      organisation,
      roles,
      form: formInput,
      fromList,
      needsApproval,
    };
    if (method === "GET") return htmlReply(AppointPage(pageProps));
    const refuse = (errors: readonly AppointError[], ineligibility?: RoleIneligibility) =>
      htmlReply(AppointPage({ ...pageProps, errors, ineligibility }), 422);
    const parsed = parseAppointForm(formInput, roles);
    if (parsed.outcome === "incomplete") return refuse(parsed.errors);

    const { reason } = parsed;
    const today = toLocalDate(deps.clock.now());
    const appointee = await findOrBuildPerson(deps)(parsed);
    const unfit = findRoleIneligibility(
      appointee,
      parsed.name,
      await deps.registry.listSeatsByPerson(appointee.id, today),
      {
        organisation,
        roles: parsed.roles,
      },
    );
    if (unfit) return refuse([], unfit);
    const newRoles = await findUnheldRoles(deps, organisation, parsed.roles, appointee, today);
    if (newRoles === "held") return refuse([{ field: "role", problem: newRoles }]);
    const rolesNeedingApproval = newRoles.filter(
      (role) => needsApproval && isGuardedSeat({ role }),
    );
    if (rolesNeedingApproval.length > 0 && reason === "")
      return refuse([{ field: "reason", problem: "reason" }]);
    let proposalId: string | undefined;
    for (const role of rolesNeedingApproval) {
      const result = await proposeChange(deps)({
        by: { person: viewer.person, seat: actingSeat },
        next: appointee,
        reason,
        signsAs: undefined,
        seat: { role, organisationId: organisation.id },
        formVersion: today,
      });
      if (result.outcome === "nobody") return refuse([{ field: "email", problem: "nobody" }]);
      proposalId = result.proposal.id;
    }
    await assignRoles(deps)({
      organisationId: organisation.id,
      roles: newRoles.filter((role) => !rolesNeedingApproval.includes(role)),
      next: appointee,
      actor: actorFromSeat(actingSeat),
      givenBy: [viewer.person.id],
      reason,
    });
    await notifyNewHolder(deps)(organisation.id, parsed.roles, appointee);
    if (proposalId !== undefined) return seeOther(`/registry?proposed=${proposalId}#proposals`);
    return seeOther(
      fromList
        ? "/registry?said=appointed"
        : `/registry/organisations/${organisation.id}?said=appointed`,
    );
  };

/**
 * Returns the requested roles that the person does not hold yet (none if the form is resubmitted),
 * or `held` if the alliance already has a cluster voter.
 */
const findUnheldRoles = async (
  { registry }: Pick<Deps, "registry">,
  { id: organisationId }: Organisation,
  roles: readonly RoleName[],
  person: Person,
  today: LocalDate,
): Promise<readonly RoleName[] | "held"> => {
  const holdersByRole = await mapInBatches(roles, (role) =>
    registry.listSeatHolders({ role, organisationId }, today),
  );
  const unheld = roles.filter(
    (_role, index) => !holdersByRole[index]?.some((holder) => holder.person.id === person.id),
  );
  // An alliance has one vote in its cluster.
  const voters = holdersByRole[roles.indexOf("cluster-voter")] ?? [];
  return unheld.includes("cluster-voter") && voters.length > 0 ? "held" : unheld;
};

export const handler = page({
  name: "appoint-person",
  for: "signed-in",
  run: inject(dependencies, appointPerson),
});
