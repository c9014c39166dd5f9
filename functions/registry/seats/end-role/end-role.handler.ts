import * as providers from "#functions/adapters/providers.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { type FormState } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden, IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { type PageContext } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { stallDependencies } from "#functions/work/stalls/record-stalls.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { type PersonRole, Seat, type SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { answerLoggedAct } from "../../answer-logged-act.ts";
import { loadManagedOrganisation } from "../../organisations/managed-provinces.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { loadApprovalNeed } from "../../second-approval/second-approval.ts";
import { toLeaverQuery } from "../other-roles/load-other-roles.ts";
import { endRoleMessages } from "./end-role.messages.ts";
import { EndRolePage } from "./end-role.page.tsx";
import { vacancyAfterLeaving, endRoleForm, holdsStages } from "./end-role.rules.ts";
import { endSeat, toLastDay } from "./end-seat.ts";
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

type EndRoleDeps = DepsFrom<typeof dependencies>;
type EndRoleRequest = SignedInRequest<{ role: string; organisation: string }>;
type Ending = { readonly from: SeatHolder; readonly until: LocalDate; readonly reason: string };

/**
 * Ends a role without a successor. An administrator may end any role, a cooperative's manager only its officers'. A
 * decision-making or voting role needs a second approval, as does a voter in an open session.
 */
export async function endRole(deps: EndRoleDeps, request: EndRoleRequest): Promise<Reply> {
  const { pageContext, viewer, method, params, form, query } = request;
  const { data: seat } = Seat.safeParse({ role: params.role, organisationId: params.organisation });
  if (!seat) throw new NotFound("The path does not name a valid seat");
  const actingSeat = requireActingSeat(request, seat);

  const today = toLocalDate(deps.clock.now());
  const { holders, needsApproval, duringVote, pageProps } = await loadSeatToEnd(deps, request, seat, today);
  const definition = endRoleForm(pageContext.language, holders, today);
  const leaver = toLeaverQuery({ ...seat, personId: form.get("from") ?? "" });
  const endedPath = `${pageProps.back}?said=ended&${leaver}`;
  const answerEnded = () => compareWithLog(deps, pageContext, endedPath, { seat, form: definition.parse(form) });
  const rejectLastAdministrator = () =>
    htmlReply(pageContext, EndRolePage, { ...pageProps, form: definition.parse(form), vacancy: "administrator" }, 409);

  if (method === "POST") {
    if (await hasAlreadyEnded(deps, seat, holders, form.get("from"))) return answerEnded();
    if (pageProps.vacancy === "administrator") return rejectLastAdministrator();
  }

  return serveForm(request, {
    form: definition,
    defaults: { from: holders.length === 1 ? holders[0]?.person.id : (query.get("from") ?? undefined), until: today },
    render: (state) => EndRolePage({ ...pageProps, form: state }),
    save: async (ending, posted) => {
      const { from, until, reason } = ending;
      const { errors } = endRoleMessages[pageContext.language];
      const { until: lastDay } = from.role;
      if (lastDay !== undefined && lastDay < until)
        return { errors: { until: errors.endsEarlier(formatShortDate(lastDay)) } };
      if (await isLastAdministrator(deps, seat, ending)) return rejectLastAdministrator();

      if (!needsApproval) return (await endWithoutApproval(deps, seat, ending, actingSeat)) ? endedPath : answerEnded();

      const proposed = await proposeChange(deps, {
        by: { person: viewer.person, seat: actingSeat },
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

function requireActingSeat({ viewer }: EndRoleRequest, { role }: Seat): PersonRole {
  const managerSeat = role === "officer" ? findViewerSeat(viewer, ["desk", "reviewer"]) : undefined;
  const actingSeat = findViewerSeat(viewer, ["administrator"]) ?? managerSeat;
  if (!actingSeat) throw new Forbidden(`The viewer may not end the role ${role}`);
  return actingSeat;
}

async function loadSeatToEnd(deps: EndRoleDeps, { viewer, form }: EndRoleRequest, seat: Seat, today: LocalDate) {
  const { registry } = deps;
  const { role, organisationId } = seat;
  const { person } = viewer;
  const isAdministrator = findViewerSeat(viewer, ["administrator"]) !== undefined;

  const [organisation, organisationHolders, { needsApproval, duringVote }, { version }, waiting] = await Promise.all([
    // A unit that has only applied is on no manager's list, but its officer has a seat.
    isAdministrator ? registry.findOrganisation(organisationId) : loadManagedOrganisation(deps, viewer, organisationId),
    registry.listHoldersByOrganisation(organisationId, today),
    loadApprovalNeed(deps, seat, person, form.get("from")),
    deps.seatChanges.getLogHead(),
    loadWaitingNominees(deps, seat),
  ]);
  if (!organisation) throw new NotFound(`Organisation ${organisationId} was not found`);

  const draftProposal = { seat, by: { ...person, personId: person.id } };
  const approvers = needsApproval ? await findSecondApprovers(deps, draftProposal) : undefined;

  const holders = organisationHolders.filter((entry) => entry.role.role === role);
  const pageProps = {
    seat,
    organisation: organisation.name,
    back: isAdministrator ? routes.registry() : routes.registryOrganisation(organisationId),
    canHandOver: isAdministrator,
    holders: holders.map((entry) => entry.person),
    vacancy: vacancyAfterLeaving(role, organisationHolders),
    ...waiting,
    formVersion: form.get("shown") ?? String(version),
    approvers: approvers?.map((approver) => approver.person.name),
  };
  return { holders, needsApproval, duringVote, pageProps };
}

/** Loads the nominees whose dossiers wait for the seat, and those whose drafts its officers have not submitted. */
async function loadWaitingNominees({ nominations, taskSources }: EndRoleDeps, seat: Seat) {
  const { role, organisationId } = seat;
  const [held, drafts] = await Promise.all([
    holdsStages(role) ? nominations.listByHolder(seat, undefined, role === "cluster-voter") : undefined,
    role === "officer" ? taskSources.listOwnDrafts(organisationId, maxDrafts + 1) : [],
  ]);

  return {
    held: {
      names: held?.items.map(({ nominee }) => labelNominee(nominee)) ?? [],
      hasMore: held?.next !== undefined,
    },
    drafts: {
      names: drafts.slice(0, maxDrafts).map(({ nominee }) => labelNominee(nominee)),
      hasMore: drafts.length > maxDrafts,
    },
  };
}

/** Whether the chosen person's term has an end, and they no longer hold the seat. */
async function hasAlreadyEnded(
  { registry }: EndRoleDeps,
  { role, organisationId }: Seat,
  holders: readonly SeatHolder[],
  leavingId: string | null,
): Promise<boolean> {
  const terms = await registry.listSeatsByOrganisation(organisationId);
  const hasEnd = terms.some((term) => term.role === role && term.personId === leavingId && term.until !== undefined);
  return hasEnd && !holders.some(({ person }) => person.id === leavingId);
}

/** The role has ended or was handed over. */
function compareWithLog(
  deps: EndRoleDeps,
  pageContext: PageContext,
  href: string,
  { seat, form }: { readonly seat: Seat; readonly form: FormState },
): Promise<Reply> {
  const { input, language } = form;
  const posted = field.date({ label: "" }).read(input, "until", language);
  const until = "value" in posted ? posted.value : undefined;

  return answerLoggedAct(deps, pageContext, href, {
    form,
    isAbout: ({ kind, facts }) =>
      (kind === "ended" || kind === "passed") &&
      facts.role === seat.role &&
      facts.organisation === seat.organisationId &&
      facts.from === input.get("from"),
    isSame: ({ kind, facts, at }) => kind === "ended" && until !== undefined && facts.until === toLastDay(until, at),
  });
}

async function isLastAdministrator(deps: EndRoleDeps, { role }: Seat, { from, until }: Ending): Promise<boolean> {
  return role === "administrator" && endsLastAdministrator(deps, { personId: from.person.id, until });
}

async function endWithoutApproval(
  deps: EndRoleDeps,
  seat: Seat,
  ending: Ending,
  actingSeat: PersonRole,
): Promise<boolean> {
  const { from, until, reason } = ending;
  const precondition = async () => {
    if (await isLastAdministrator(deps, seat, ending))
      throw new StaleWrite("Another administrator's seat ended meanwhile");
  };

  try {
    await endSeat(deps, { holding: from, until, reason, actor: actorFromSeat(actingSeat), precondition });
    return true;
  } catch (error) {
    // The seat already ends on or before that day.
    if (error instanceof IllegalMove) return false;
    throw error;
  }
}

export const handler = page({
  name: "end-role",
  for: audiences.provinceManagers,
  run: inject(dependencies, endRole),
});
