import { mayConfirmFacts } from "#functions/nominations/achievement-report/assisted-writing/confirmer.rules.ts";
import { withHeadMailbox } from "#functions/nominations/achievement-report/head-confirmation/head-mailbox.ts";
import { extractRequests } from "#functions/nominations/questions/council-requests.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { hasOwnBallot } from "#functions/votes/ballot/own-ballot.rules.ts";
import { selectCurrentLinks } from "#functions/votes/session/current-links.rules.ts";
import type { ListedWork, Work } from "#functions/who-may-act/asked/task.rules.ts";
import { mayCheckScores } from "#functions/who-may-act/recusals.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { maxListed } from "#schemas/work/list-limits.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";
import { listWork } from "../kinds.rules.ts";
import { type KnownRecords, loadDossiers } from "./load-dossiers.ts";
import { loadProposalFacts } from "./load-proposal.ts";
import type { WorkDeps } from "./work-deps.ts";

type WorkLink = WorkRecords["link"]["link"];

/** Each question and each session without a listed link costs a query of its own. */
const maxRows = { questions: 3, sessions: 3 };

/** Loads the work that the given emailed links ask of a person, and their open votes. */
export async function loadLinkedWork(
  deps: WorkDeps,
  viewer: Viewer,
  allLinks: readonly Link[],
  known: KnownRecords = {},
): Promise<ListedWork[]> {
  const links = selectCurrentLinks(allLinks, viewer.seats);
  const perKind = await Promise.all([
    loadVoteWork(deps, viewer, links.filter(isForVote)),
    loadQuestionWork(deps, viewer, links.filter(isForQuestion), known),
    loadRequestWork(
      deps,
      links.filter((link) => !isForVote(link) && !isForQuestion(link)),
      known,
    ),
  ]);
  return perKind.flat();
}

const isForVote = ({ purpose }: Link): boolean => purpose === "ballot" || purpose === "chair";
const isForQuestion = ({ purpose }: Link): boolean => purpose === "question" || purpose === "office";

const selectNewest = (links: readonly Link[], count: number): Link[] =>
  links.toSorted((a, b) => b.issuedAt.localeCompare(a.issuedAt)).slice(0, count);

async function loadVoteWork(deps: WorkDeps, viewer: Viewer, links: readonly Link[]): Promise<Work[]> {
  const linked = await loadWorkOfLinks(deps, links);

  const linkedIds = linked.flatMap(({ kind, subject }) => (kind === "ballot" ? [subject.id] : []));
  // A vote stays listed if its link went to an earlier address or has not been issued yet.
  const unlinked = await loadOwnOpenVotes(deps, viewer, linkedIds);
  const voters = [{ personId: viewer.person.id }];
  return [...linked, ...unlinked.flatMap((session) => listWork("session", { session, voters }, deps.clock.now()))];
}

async function loadQuestionWork(
  deps: WorkDeps,
  viewer: Viewer,
  links: readonly Link[],
  known: KnownRecords,
): Promise<ListedWork[]> {
  const read = selectNewest(links, maxRows.questions);
  const [linked, unlinked] = await Promise.all([
    loadWorkOfLinks(deps, read, known),
    loadUnlinkedQuestions(deps, viewer, read),
  ]);

  // A link outlives its answer. Only a unit has a list of the questions that are still open.
  const hasUnreadOfficeLinks = links.some((link) => link.purpose === "office" && !read.includes(link));
  return [...linked, ...unlinked.work].map((one) => ({
    ...one,
    hasMore: one.kind === "office" ? hasUnreadOfficeLinks : unlinked.hasMore,
  }));
}

/** Each purpose is cut by itself, so that hundreds of one kind hide no other. */
async function loadRequestWork(deps: WorkDeps, links: readonly Link[], known: KnownRecords): Promise<ListedWork[]> {
  const perPurpose = [...Map.groupBy(links, ({ purpose }) => purpose).values()].map(async (alike) => {
    const work = await loadWorkOfLinks(deps, selectNewest(alike, maxListed.links), known);
    // Work with a group has a row of its own and no count.
    return work.map((one) => ({ ...one, hasMore: !one.group && alike.length > maxListed.links }));
  });
  return (await Promise.all(perPurpose)).flat();
}

async function loadWorkOfLinks(deps: WorkDeps, links: readonly Link[], known?: KnownRecords): Promise<Work[]> {
  return (await Promise.all(links.map((link) => loadWorkOfLink(deps, link, known)))).flat();
}

/** Loads the record that a link is about, and lists the work that the link can still do. */
export function loadWorkOfLink(deps: WorkDeps, link: WorkLink, known: KnownRecords = {}): Promise<Work[]> {
  const { purpose } = link;
  const now = deps.clock.now();
  if (purpose === "seat") return loadApprovalWork(deps, link, now);
  if (purpose === "ballot" || purpose === "chair") return loadSessionWork(deps, link, now);
  if (purpose === "pledge") return loadPledgeWork(deps, link, now);
  return loadDossierWork(deps, link, known, now);
}

async function loadApprovalWork(deps: WorkDeps, link: WorkLink, now: Instant): Promise<Work[]> {
  const proposal = await deps.taskSources.findProposal(link.subjectId);
  if (!proposal) return [];

  const [facts, isApprover] = await Promise.all([loadProposalFacts(deps, proposal), mayApprove(deps, link, proposal)]);
  return isApprover ? listWork("link", { link, proposal: facts }, now) : [];
}

async function loadSessionWork({ sessions }: WorkDeps, link: WorkLink, now: Instant): Promise<Work[]> {
  const session = await sessions.findHead(link.subjectId);
  if (link.purpose === "chair") return listWork("link", { link, session }, now);
  if (session?.round !== link.occasion) return [];

  const isDeputy = link.deputyFor !== undefined;
  return listWork("session", { session, voters: [{ email: link.email }], isDeputy }, now);
}

async function loadPledgeWork({ registry, taskSources }: WorkDeps, link: WorkLink, now: Instant): Promise<Work[]> {
  const { subjectId, role, organisationId } = link;
  const year = await taskSources.findCampaignYearById(subjectId);
  if (!year) return [];

  const [pledge] = await registry.findPledges(year, [organisationId]);
  return listWork("pledge", { year, seat: { role, organisationId }, pledge }, now);
}

async function loadDossierWork(deps: WorkDeps, link: WorkLink, known: KnownRecords, now: Instant): Promise<Work[]> {
  const { nominations, registry } = deps;
  const { purpose, subjectId, email } = link;
  const [nomination, events] = await Promise.all([
    nominations.find(subjectId),
    purpose === "question" || purpose === "office" ? nominations.listEvents(subjectId) : [],
  ]);
  if (!nomination) return [];

  if (purpose === "facts" && nomination.writing) {
    // The officer may have become affiliated with the writer since the email was sent.
    const [writer, officer] = await Promise.all(
      [nomination.writing.personId, link.personId].map((id) => registry.findPerson(id)),
    );
    if (!mayConfirmFacts(nomination, writer, officer)) return [];
  }

  const [draft] = nomination.state === "draft" ? await loadDossiers(deps, [nomination], known) : [];
  const dossier = { ...draft, nomination, events };
  if (purpose === "question")
    return listWork("link", { link, dossier, session: await loadAskingSession(deps, events) }, now);

  if (purpose === "report") {
    const isHead = nomination.head?.email.toLowerCase() === email.toLowerCase();
    if (!isHead) return [];

    const current = { ...dossier, nomination: await withHeadMailbox(deps, nomination) };
    return listWork("dossier", current, now).filter(({ kind }) => kind === purpose);
  }

  const work = listWork("link", { link, dossier }, now);
  if (purpose !== "scores") return work;
  return work.length > 0 && (await mayCheckScores(deps, nomination, link.personId)) ? work : [];
}

/**
 * The heads, and the desk in their place, are asked only while nobody else may approve, so they get the page's whole
 * check. For anyone else it would take a home page beyond its 20 requests, and only their independence is checked
 * again.
 */
async function mayApprove(deps: WorkDeps, link: WorkLink, proposal: Proposal): Promise<boolean> {
  const { role } = proposal.seat;
  const replacesHeads = link.role === "desk" && role !== "desk" && isDecidingRole(role);
  if (link.role === "chairman" || link.role === "council-chair" || replacesHeads)
    return (await findSecondApprovers(deps, proposal)).some(({ person }) => person.id === link.personId);

  const [proposer, approver] = await Promise.all([
    deps.registry.findPerson(proposal.by.personId),
    deps.registry.findPerson(link.personId),
  ]);
  return !proposer || !approver || areIndependent(proposer, approver, proposal.at);
}

/** A request is due when its vote closes, and a vote can be extended. */
async function loadAskingSession({ sessions }: WorkDeps, events: readonly NominationEvent[]) {
  const request = extractRequests(events).findLast(({ answer }) => !answer);
  return request && (await sessions.findHead(request.sessionId));
}

async function loadUnlinkedQuestions(
  deps: WorkDeps,
  { seats }: Viewer,
  links: readonly Link[],
): Promise<{ readonly work: Work[]; readonly hasMore: boolean }> {
  const { nominations, taskSources, clock } = deps;
  const perUnit = seats
    .filter(({ role }) => role === "officer")
    .map(({ organisationId }) => taskSources.listQuestionedIds(organisationId));
  const all = (await Promise.all(perUnit)).flat();
  const ids = all.filter((id) => !links.some(({ subjectId }) => subjectId === id));

  const room = Math.max(0, maxRows.questions - (all.length - ids.length));
  const work = (await nominations.findMany(ids.slice(0, room))).map(async (nomination) => {
    const events = await nominations.listEvents(nomination.id);
    const session = await loadAskingSession(deps, events);
    return listWork("questions", { dossier: { nomination, events }, session }, clock.now());
  });
  return { work: (await Promise.all(work)).flat(), hasMore: ids.length > room };
}

/** Loads the first open sessions in which a person has a ballot, whether or not it was cast. */
async function loadOwnOpenVotes(
  { sessions, registry, clock }: WorkDeps,
  viewer: Viewer,
  exceptIds: readonly string[],
): Promise<Session[]> {
  const isInCouncil = findViewerSeat(viewer, ["council-member", "council-chair"]) !== undefined;
  const isInCluster = findViewerSeat(viewer, ["cluster-voter"]) !== undefined;
  if (!isInCouncil && !isInCluster) return [];

  const isOwnVote = async ({ clusterId, seasonId }: SessionSummary): Promise<boolean> => {
    if (clusterId === undefined) return isInCouncil;
    if (!isInCluster) return false;

    const season = await registry.findSeason(seasonId);
    const cluster = season && (await registry.findCluster(clusterId, season.year));
    return cluster?.members.some((memberId) => findViewerSeat(viewer, ["cluster-voter"], memberId)) ?? false;
  };

  const unfinished = await sessions.listUnfinished("national");
  const open = unfinished.filter(
    ({ id, state, closesAt }) => state === "open" && closesAt > clock.now() && !exceptIds.includes(id),
  );
  const areOwn = await Promise.all(open.map(isOwnVote));
  const ownIds = open.filter((_, index) => areOwn[index]).map(({ id }) => id);

  const found = await Promise.all(ownIds.slice(0, maxRows.sessions).map(sessions.find));
  return found.filter((session) => session !== undefined).filter((session) => hasOwnBallot(viewer, session));
}
