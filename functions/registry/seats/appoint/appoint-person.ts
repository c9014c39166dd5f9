import type { LocalDate } from "../../../../schemas/primitives.ts";
import type { Organisation, Person, RoleName } from "../../../../schemas/registry/registry.ts";
import { toLocalDate } from "../../../../schemas/values/dates.ts";
import { isGuardedSeat } from "../../../../schemas/rules/registry/seat-log.rules.ts";
import { routes } from "../../../../schemas/routes/routes.ts";
import * as providers from "../../../adapters/providers.ts";
import { serveForm } from "../../../platform/forms/serve-form.ts";
import { type DepsFrom, inject } from "../../../platform/inject.ts";
import { page, type SignedInRequest } from "../../../platform/page.ts";
import { audiences } from "../../../platform/pure/audiences.ts";
import { Forbidden } from "../../../platform/pure/errors.ts";
import { mapInBatches } from "../../../platform/pure/map-in-batches.ts";
import { actorFromSeat, findViewerSeat } from "../../../platform/pure/permissions.ts";
import { type Reply } from "../../../platform/reply.ts";
import type { Deps } from "../../../ports/deps.ts";
import { loadManagedOrganisation } from "../../organisations/managed-provinces.ts";
import { notifyNewHolder } from "../notify-new-holder.ts";
import { assignRoles } from "../assign-roles.ts";
import { findOrBuildPerson } from "../../people/find-or-build-person.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { needsSecondApproval } from "../../second-approval/second-approval.ts";
import { findRoleIneligibility } from "../ineligibility.rules.ts";
import { ineligibilityMessages } from "../ineligibility.messages.ts";
import { AppointPage } from "./appoint.page.tsx";
import { assignableRoles, appointForm } from "./appoint.rules.ts";
import { appointMessages } from "./appoint.messages.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
  providers.taskSources,
];

type AppointDeps = DepsFrom<typeof dependencies>;

/**
 * Assigns roles to a person without replacing a current holder. A decision-making or voting role
 * needs a second approval, except during the initial setup of the system.
 */
export async function appointPerson(
  deps: AppointDeps,
  request: SignedInRequest<{ organisation: string }>,
): Promise<Reply> {
  const { pageContext, viewer, params, query, form } = request;
  const organisation = await loadManagedOrganisation(deps, viewer, params.organisation);
  const administrator = findViewerSeat(viewer, ["administrator"]);
  const roles = assignableRoles(organisation, administrator !== undefined);
  const actingSeat = administrator ?? findViewerSeat(viewer, ["desk", "reviewer"]);
  if (!actingSeat || roles.length === 0)
    throw new Forbidden("The viewer may not assign any role at this organisation");
  const fromList =
    administrator !== undefined && (query.has("role") || form.get("to") === "registry");
  const guardedRole = roles.find((role) => isGuardedSeat({ role }));
  const needsApproval =
    guardedRole !== undefined &&
    (await needsSecondApproval(deps, { role: guardedRole }, viewer.person));
  const { language } = pageContext;
  const pageProps = { organisation, fromList, needsApproval };
  return serveForm(request, {
    form: appointForm(language, roles),
    defaults: {
      role: roles.length === 1 ? roles : query.getAll("role"),
      name: query.get("name") ?? "",
      email: query.get("email") ?? "",
    },
    render: (state) => AppointPage({ ...pageProps, form: state }),
    save: async (values) => {
      const { errors } = appointMessages[language];
      const { reason = "" } = values;
      const today = toLocalDate(deps.clock.now());
      const appointee = await findOrBuildPerson(deps, values);
      const unfit = findRoleIneligibility(
        appointee,
        values.name,
        await deps.registry.listSeatsByPerson(appointee.id, today),
        {
          organisation,
          roles: values.role,
        },
      );
      if (unfit)
        return { errors: { email: ineligibilityMessages[language][unfit.reason](unfit.name) } };
      const newRoles = await findUnheldRoles(deps, organisation, values.role, appointee, today);
      if (newRoles === "held") return { errors: { role: errors.held } };
      const rolesNeedingApproval = newRoles.filter(
        (role) => needsApproval && isGuardedSeat({ role }),
      );
      if (rolesNeedingApproval.length > 0 && reason === "")
        return { errors: { reason: errors.reason } };
      let proposalId: string | undefined;
      for (const role of rolesNeedingApproval) {
        const result = await proposeChange(deps, {
          by: { person: viewer.person, seat: actingSeat },
          next: appointee,
          reason,
          signsAs: undefined,
          seat: { role, organisationId: organisation.id },
          formVersion: today,
        });
        if (result.outcome === "nobody") return { errors: { email: errors.nobody } };
        proposalId = result.proposal.id;
      }
      await assignRoles(deps, {
        organisationId: organisation.id,
        roles: newRoles.filter((role) => !rolesNeedingApproval.includes(role)),
        next: appointee,
        actor: actorFromSeat(actingSeat),
        givenBy: [viewer.person.id],
        reason,
      });
      await notifyNewHolder(deps, organisation.id, values.role, appointee);
      if (proposalId !== undefined) return `${routes.registry()}?proposed=${proposalId}#proposals`;
      return fromList
        ? `${routes.registry()}?said=appointed`
        : `${routes.registryOrganisation(organisation.id)}?said=appointed`;
    },
  });
}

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
  for: audiences.provinceManagers,
  run: inject(dependencies, appointPerson),
});
