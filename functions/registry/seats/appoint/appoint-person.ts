import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadManagedOrganisation } from "../../organisations/managed-provinces.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { appointMessages } from "./appoint.messages.ts";
import { AppointPage } from "./appoint.page.tsx";
import { assignableRoles, appointForm, describeAppointmentRefusal } from "./appoint.rules.ts";
import { appoint, mustPropose } from "./appoint.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.mode,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
  providers.taskSources,
];

type AppointDeps = DepsFrom<typeof dependencies>;

/**
 * Assigns roles to a person without replacing a current holder. A decision-making or voting role needs a second
 * approval, except during the initial setup of the system.
 */
export async function appointPerson(
  deps: AppointDeps,
  request: SignedInRequest<{ organisation: string }>,
): Promise<Reply> {
  const { pageContext, viewer, params, query, form } = request;
  const administrator = findViewerSeat(viewer, ["administrator"]);
  // The chairman or council chair may appoint an administrator, because the only one may be gone for good.
  const head = administrator ? undefined : findViewerSeat(viewer, ["chairman", "council-chair"], params.organisation);
  const organisation =
    (head && (await deps.registry.findOrganisation(head.organisationId))) ??
    (await loadManagedOrganisation(deps, viewer, params.organisation));
  const roles: readonly RoleName[] = head
    ? ["administrator"]
    : assignableRoles(organisation, administrator !== undefined);
  const actingSeat = administrator ?? head ?? findViewerSeat(viewer, ["desk", "reviewer"]);
  if (!actingSeat || roles.length === 0) throw new Forbidden("The viewer may not assign any role at this organisation");

  const fromList = administrator !== undefined && (query.has("role") || form.get("to") === "registry");
  const guardedRole = roles.find((role) => isGuardedSeat({ role }));
  const needsApproval =
    guardedRole !== undefined && (await mustPropose(deps, guardedRole, { person: viewer.person, seat: actingSeat }));
  const { language } = pageContext;
  const pageProps = { organisation, fromList, needsApproval, isHead: head !== undefined };

  return serveForm(request, {
    form: appointForm(language, roles),
    defaults: {
      role: roles.length === 1 ? roles : query.getAll("role"),
      name: query.get("name") ?? "",
      email: query.get("email") ?? "",
    },
    render: (state) => AppointPage({ ...pageProps, form: state }),
    save: async ({ role, name, email, reason = "" }) => {
      const { errors } = appointMessages[language];
      const result = await appoint(deps, {
        by: { person: viewer.person, seat: actingSeat },
        organisation,
        roles: role,
        name,
        email,
        reason,
        formVersion: toLocalDate(deps.clock.now()),
      });

      if (result.outcome === "refused") {
        const { field, message } = describeAppointmentRefusal(result.refusal, language);
        return { errors: { [field]: message } };
      }
      if (result.outcome === "no-reason") return { errors: { reason: errors.reason } };
      if (result.outcome === "no-approver") return { errors: { email: errors.nobody } };

      const { proposalId } = result;
      if (proposalId !== undefined) return proposedPath(viewer, { id: proposalId });
      if (head) return { errors: { email: errors.isAdministrator } };
      const back = fromList ? routes.registry() : routes.registryOrganisation(organisation.id);
      return `${back}?said=${result.isUnchanged ? "held" : "appointed"}`;
    },
  });
}

export const handler = page({
  name: "appoint-person",
  for: audiences.appointers,
  run: inject(dependencies, appointPerson),
});
