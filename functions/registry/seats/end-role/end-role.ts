import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden, IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { stallDependencies } from "#functions/work/stalls/record-stalls.ts";
import { Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { loadManagedOrganisation } from "../../organisations/managed-provinces.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { loadApprovalNeed } from "../../second-approval/second-approval.ts";
import { endRoleMessages } from "./end-role.messages.ts";
import { EndRolePage } from "./end-role.page.tsx";
import { vacancyAfterLeaving, endRoleForm, holdsStages } from "./end-role.rules.ts";
import { endSeat } from "./end-seat.ts";
import { endsLastAdministrator } from "./ends-last-administrator.ts";

const dependencies = [
  ...stallDependencies,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.seatChanges,
  providers.sessions,
  providers.taskSources,
];

const maxDrafts = 20;

/**
 * Ends a role without a successor. An administrator may end any role, a cooperative's manager only its officers'. A
 * decision-making or voting role needs a second approval, as does a voter in an open session.
 */
export async function endRole(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ role: string; organisation: string }>,
): Promise<Reply> {
  const { pageContext, viewer, method, params, form } = request;
  const { registry, clock } = deps;
  const seatParams = { role: params.role, organisationId: params.organisation };
  const { data: seat } = Seat.safeParse(seatParams);
  if (!seat) throw new NotFound("The path does not name a valid seat");
  const { role, organisationId } = seat;
  const administrator = findViewerSeat(viewer, ["administrator"]);
  const managerSeat = role === "officer" ? findViewerSeat(viewer, ["desk", "reviewer"]) : undefined;
  const actingSeat = administrator ?? managerSeat;
  if (!actingSeat) throw new Forbidden(`The viewer may not end the role ${role}`);
  const today = toLocalDate(clock.now());
  const { person } = viewer;
  const draftProposal = { seat, by: { ...person, personId: person.id } };
  const [organisation, organisationHolders, { needsApproval, duringVote }, { version }, held, drafts] =
    await Promise.all([
      // A unit that has only applied is on no manager's list, but its officer has a seat.
      administrator ? registry.findOrganisation(organisationId) : loadManagedOrganisation(deps, viewer, organisationId),
      registry.listHoldersByOrganisation(organisationId, today),
      loadApprovalNeed(deps, seat, person, form.get("from")),
      deps.seatChanges.getLogHead(),
      holdsStages(role) ? deps.nominations.listByHolder(seat, undefined, role === "cluster-voter") : undefined,
      role === "officer" ? deps.taskSources.listOwnDrafts(organisationId, maxDrafts + 1) : [],
    ]);
  if (!organisation) throw new NotFound(`Organisation ${organisationId} was not found`);
  const approvers = needsApproval ? await findSecondApprovers(deps, draftProposal) : undefined;
  const holders = organisationHolders.filter((entry) => entry.role.role === role);
  const people = holders.map((entry) => entry.person);
  const definition = endRoleForm(pageContext.language, holders, today);
  const leavingId = form.get("from");
  const back = administrator ? routes.registry() : routes.registryOrganisation(organisationId);
  const redirect = seeOther(`${back}?said=ended`);
  const pageProps = {
    seat,
    organisation: organisation.name,
    back,
    canHandOver: administrator !== undefined,
    holders: people,
    vacancy: vacancyAfterLeaving(role, organisationHolders),
    held: {
      names: held?.items.map(({ nominee }) => labelNominee(nominee)) ?? [],
      hasMore: held?.next !== undefined,
    },
    drafts: {
      names: drafts.slice(0, maxDrafts).map(({ nominee }) => labelNominee(nominee)),
      hasMore: drafts.length > maxDrafts,
    },
    formVersion: form.get("shown") ?? String(version),
    approvers: approvers?.map((approver) => approver.person.name),
  };
  const rejectLastAdministrator = () =>
    htmlReply(pageContext, EndRolePage, { ...pageProps, form: definition.parse(form), vacancy: "administrator" }, 409);
  if (method === "POST") {
    // The form was resubmitted and the role has already ended.
    const allTerms = await registry.listSeatsByOrganisation(organisationId);
    const hasEnded = allTerms.some(
      (entry) => entry.role === role && entry.personId === leavingId && entry.until !== undefined,
    );
    if (hasEnded && !people.some(({ id }) => id === leavingId)) return redirect;
    if (pageProps.vacancy === "administrator") return rejectLastAdministrator();
  }
  return serveForm(request, {
    form: definition,
    defaults: { from: people.length === 1 ? people[0]?.id : (request.query.get("from") ?? undefined), until: today },
    render: (state) => EndRolePage({ ...pageProps, form: state }),
    save: async ({ from, until, reason }, posted) => {
      const { until: lastDay } = from.role;
      if (lastDay !== undefined && lastDay < until)
        return {
          errors: { until: endRoleMessages[pageContext.language].errors.endsEarlier(formatShortDate(lastDay)) },
        };
      const isLastAdministrator = async () =>
        role === "administrator" && endsLastAdministrator(deps, { personId: from.person.id, until });
      if (await isLastAdministrator()) return rejectLastAdministrator();
      if (!needsApproval) {
        const precondition = async () => {
          if (await isLastAdministrator()) throw new StaleWrite("Another administrator's seat ended meanwhile");
        };
        try {
          await endSeat(deps, {
            holding: from,
            until,
            reason,
            actor: actorFromSeat(actingSeat),
            precondition,
          });
        } catch (error) {
          // The seat already ends on or before that day.
          if (!(error instanceof IllegalMove)) throw error;
        }
        return redirect;
      }
      const proposed = await proposeChange(deps, {
        by: { person, seat: actingSeat },
        seat,
        leaving: from.person,
        next: from.person,
        signsAs: undefined,
        reason,
        formVersion: pageProps.formVersion,
        ends: until,
        duringVote,
      });
      return proposed.outcome === "proposed"
        ? proposedPath(viewer, proposed.proposal)
        : htmlReply(pageContext, EndRolePage, { ...pageProps, form: posted, approvers: [] }, 409);
    },
  });
}

export const handler = page({
  name: "end-role",
  for: audiences.provinceManagers,
  run: inject(dependencies, endRole),
});
