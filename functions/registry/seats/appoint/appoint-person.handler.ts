import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Language } from "#schemas/primitives.ts";
import type { RoleName, Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadManagedOrganisation } from "../../organisations/managed-provinces.ts";
import { loadRegisteredName } from "../../people/load-registered-name.ts";
import { mailboxMessages } from "../../people/pass-mailbox.messages.ts";
import { isMailboxTicked } from "../../people/pass-mailbox.rules.ts";
import type { MailboxObstacle } from "../../people/pass-mailbox.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { seatChangeDependencies } from "../seat-change-deps.ts";
import { appointSuccessor, type SuccessorResult } from "./appoint-successor.ts";
import { appointMessages } from "./appoint.messages.ts";
import { AppointPage } from "./appoint.page.tsx";
import { assignableRoles, appointForm, describeAppointmentRefusal } from "./appoint.rules.ts";
import { type Appointment, mustPropose } from "./appoint.ts";

const dependencies = [...seatChangeDependencies, providers.seating];

type AppointDeps = DepsFrom<typeof dependencies>;
type AppointRequest = SignedInRequest<{ organisation: string }>;

/** The roles that the viewer may assign at an organisation, and the seat that allows it. */
type Authority = Pick<Appointment, "by" | "organisation" | "roles"> & {
  readonly isAdministrator: boolean;
  /** The viewer acts as chairman or council chair. */
  readonly isHead: boolean;
};

/**
 * Assigns roles to a person without replacing a current holder. A decision-making or voting role needs a second
 * approval, except during the initial setup of the system.
 */
export async function appointPerson(deps: AppointDeps, request: AppointRequest): Promise<Reply> {
  const { pageContext, viewer, query, form } = request;
  const { organisation, roles, by, isAdministrator, isHead } = await loadAuthority(deps, request);

  const guardedRole = roles.find((role) => isGuardedSeat({ role }));
  const needsApproval = guardedRole !== undefined && (await mustPropose(deps, guardedRole, by));
  const fromList = isAdministrator && (query.has("role") || form.get("to") === "registry");
  const backPath = fromList ? routes.registry() : routes.registryOrganisation(organisation.id);

  const { language } = pageContext;
  const pageProps = { organisation, fromList, needsApproval, isHead };
  return serveForm(request, {
    form: appointForm(language, roles),
    defaults: {
      role: roles.length === 1 ? roles : query.getAll("role"),
      name: query.get("name") ?? "",
      email: query.get("email") ?? "",
    },
    loadKnown: () => loadRegisteredName(deps, form),
    render: (state) => AppointPage({ ...pageProps, form: state }),
    save: async ({ role, name, email, phone, reason = "" }) => {
      const formVersion = toLocalDate(deps.clock.now());
      const appointment = { by, organisation, roles: role, name, email, phone, reason, formVersion };
      const result = await appointSuccessor(deps, appointment, (leaver) => isMailboxTicked(form, leaver));
      if (result.outcome === "mailbox-offered") {
        const offer = appointForm(language, roles, result.leaver).parse(form);
        return htmlReply(pageContext, AppointPage, { ...pageProps, form: offer }, offer.status);
      }
      if (result.outcome !== "saved") return { errors: explainFailure(result, by.seat, language) };
      if (result.proposalId !== undefined) {
        // The notice on a dossier or the board knows of only one proposal, and of no role that has begun.
        const origin = role.length === 1 ? findRemedyReturn(pageContext, "proposed") : undefined;
        return origin ?? proposedPath(viewer, { id: result.proposalId });
      }

      // A head can only propose, so without a proposal the person already has the seat.
      if (isHead) return { errors: { email: appointMessages[language].errors.isAdministrator } };
      const said = result.isUnchanged ? "held" : "appointed";
      return findRemedyReturn(pageContext, said) ?? `${backPath}?said=${said}`;
    },
  });
}

async function loadAuthority(deps: AppointDeps, { viewer, params }: AppointRequest): Promise<Authority> {
  const administrator = findViewerSeat(viewer, ["administrator"]);
  const isAdministrator = administrator !== undefined;
  // The chairman or council chair may appoint an administrator, because the only one may be gone for good.
  const head = isAdministrator ? undefined : findViewerSeat(viewer, ["chairman", "council-chair"], params.organisation);

  const headsOrganisation = head && (await deps.registry.findOrganisation(head.organisationId));
  const organisation = headsOrganisation ?? (await loadManagedOrganisation(deps, viewer, params.organisation));

  const roles: readonly RoleName[] = head ? ["administrator"] : assignableRoles(organisation, isAdministrator);
  const seat = administrator ?? head ?? findViewerSeat(viewer, ["desk", "reviewer"]);
  if (!seat || roles.length === 0) throw new Forbidden("The viewer may not assign any role at this organisation");

  return { organisation, roles, by: { person: viewer.person, seat }, isAdministrator, isHead: head !== undefined };
}

function explainFailure(
  result: Exclude<SuccessorResult, { outcome: "mailbox-offered" | "saved" }>,
  actingSeat: Seat,
  language: Language,
): Partial<Record<"email" | "reason" | "role", string>> {
  const { errors } = appointMessages[language];
  if (result.outcome === "no-reason") return { reason: errors.reason };
  if (result.outcome === "no-approver") return { email: errors.nobody };
  if (result.outcome === "mailbox-refused")
    return { email: chooseMailboxAdvice(result.obstacle, actingSeat, language)(result.leaver.name) };

  const { field, message } = describeAppointmentRefusal(result.refusal, language);
  return { [field]: message };
}

/** Only an administrator can hand a role over. The desk and a reviewer can end an officer's, and a head can do neither. */
function chooseMailboxAdvice(obstacle: MailboxObstacle, { role }: Seat, language: Language) {
  const { holdsRole, obstacles } = mailboxMessages[language];
  if (obstacle !== "holds-role" || role === "administrator") return obstacles[obstacle];
  return role === "desk" || role === "reviewer" ? holdsRole.endFirst : holdsRole.useAnother;
}

export const handler = page({
  name: "appoint-person",
  for: audiences.appointers,
  run: inject(dependencies, appointPerson),
});
