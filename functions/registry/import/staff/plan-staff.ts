import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { hasOpenedSession } from "#functions/work/has-opened-session.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { CellError } from "#schemas/documents/table.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Cluster, Organisation, Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import type { StaffList } from "#schemas/registry/staff-list.ts";
import { traitsOf } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { normalisePersonName } from "#schemas/values/normalise-text.ts";
import { clusterMessages } from "../../clusters/cluster.messages.ts";
import { appointMessages } from "../../seats/appoint/appoint.messages.ts";
import { filterOpenProposals } from "../../second-approval/proposal-state.ts";
import { needsSecondApproval } from "../../second-approval/second-approval.ts";
import { type ClusterChange, planStaffClusters } from "./staff-clusters.rules.ts";
import { type PlannedAppointment, planStaffSeats } from "./staff-seats.rules.ts";

export type PlanStaffDeps = Pick<Deps, "clock" | "hasher" | "registry" | "registrySheets" | "seatChanges" | "sessions">;

/** The national alliance comes first. Those that have merged are included. */
export async function listAllAlliances({ registry }: Pick<Deps, "registry">): Promise<Organisation[]> {
  const lists = await Promise.all([registry.findOrganisations([nationalAllianceId]), registry.listAlliances()]);
  return lists.flat();
}

/** Compares a staff list with the registry, and returns what remains to be done. It writes nothing. */
export async function planStaff(deps: PlanStaffDeps, list: StaffList, sender: Person, language: Language) {
  const stored = await loadStored(deps, list, sender);
  const seats = planStaffSeats(list.holders, stored, language);
  const clusters = planStaffClusters(list, stored, language);
  const { appointments, phones } = seats;

  const approverErrors = await findMissingApprovers(deps, appointments, sender, language);
  const votedErrors = await findVotedClusters(deps, clusters.changes, language);

  const changedClusters = clusters.changes.map(({ cluster }) => cluster);
  return {
    stored,
    appointments,
    phones,
    clusters: changedClusters,
    stepHashes: hashSteps(deps, appointments, changedClusters),
    lines: [...seats.lines, ...clusters.lines],
    wrong: [...seats.wrong, ...clusters.wrong, ...approverErrors, ...votedErrors],
  };
}

/** Returns an error for each proposed seat that nobody could approve. */
async function findMissingApprovers(
  deps: PlanStaffDeps,
  appointments: readonly PlannedAppointment[],
  sender: Person,
  language: Language,
): Promise<CellError[]> {
  const by = { personId: sender.id, name: sender.name, email: sender.email };
  const right = appointMessages[language].errors.nobody;
  const errors: CellError[] = [];

  for (const { proposedRoles, organisationId, name, email, cells } of appointments) {
    // The address identifies the recipient, who may have no id yet.
    const to = { personId: "", name, email };
    for (const role of proposedRoles) {
      const approvers = await findSecondApprovers(deps, { seat: { role, organisationId }, by, to });
      if (approvers.length === 0) errors.push({ cell: cells.role, found: name, right });
    }
  }
  return errors;
}

/** Returns an error for each regrouped cluster that has opened a session, which fixes its members for the year. */
async function findVotedClusters(
  deps: PlanStaffDeps,
  changes: readonly ClusterChange[],
  language: Language,
): Promise<CellError[]> {
  const right = clusterMessages[language].errors.voted;
  const errors: CellError[] = [];

  for (const { cluster, cell, isRegrouped } of changes) {
    if (isRegrouped && (await hasOpenedSession(deps, cluster))) errors.push({ cell, found: cluster.name, right });
  }
  return errors;
}

/** Returns one hash for each seat and each cluster, by which two plans can be compared. */
function hashSteps(
  { hasher }: PlanStaffDeps,
  appointments: readonly PlannedAppointment[],
  clusters: readonly Cluster[],
): string[] {
  const seatSteps = appointments.flatMap(({ organisationId, email, roles, proposedRoles }) =>
    roles.map((role) => [organisationId, email, role, proposedRoles.includes(role)]),
  );
  const clusterSteps = clusters.map(({ name, members, leader, deputy }) => [name, members.toSorted(), leader, deputy]);
  return [...seatSteps, ...clusterSteps].map((step) => hasher(JSON.stringify(step)).slice(0, 12));
}

const givesSeat = (proposal: Proposal): boolean => traitsOf(proposal).givesSeat && !proposal.standsIn;

/** Loads the refused proposals of a seat for one of these addresses, oldest first. Only the log lists them. */
export async function loadDeclinedProposals(
  { seatChanges }: Pick<Deps, "seatChanges">,
  emails: readonly string[],
): Promise<Proposal[]> {
  if (emails.length === 0) return [];
  const ids = (await seatChanges.listEvents()).flatMap(({ kind, facts }) =>
    kind === "refused" && emails.includes(facts.email ?? "") ? (facts.proposal ?? []) : [],
  );
  return (await mapInBatches(ids, seatChanges.find)).filter((one) => one !== undefined).filter(givesSeat);
}

async function loadStored(deps: PlanStaffDeps, { year, holders }: StaffList, sender: Person) {
  const { registry, registrySheets } = deps;
  const emails = holders.map(({ email }) => email);
  const [alliances, clusters, lastYearsClusters, owners, formerOwners, pending, needsApproval] = await Promise.all([
    listAllAlliances(deps),
    registry.listClusters(year),
    registry.listClusters(year - 1),
    registrySheets.findPeopleByEmail(emails),
    registrySheets.findFormerOwners(emails),
    deps.seatChanges.listPending(),
    needsSecondApproval(deps, { role: "desk" }, sender),
  ]);
  const terms = (await Promise.all(alliances.map(({ id }) => registry.listSeatsByOrganisation(id)))).flat();
  const names = new Set(holders.map(({ name }) => normalisePersonName(name)));
  const forListed = pending
    .filter(givesSeat)
    .filter(({ to }) => emails.includes(to.email) || names.has(normalisePersonName(to.name)));
  return {
    today: toLocalDate(deps.clock.now()),
    alliances,
    clusters,
    lastYearsClusters,
    terms,
    people: [...owners, ...(await registry.findPeople(terms.map(({ personId }) => personId)))],
    formerOwners,
    openProposals: await filterOpenProposals(deps, forListed),
    needsApproval,
  };
}
