import { loadOpenReplacements } from "#functions/decisions/replace/load-replacements.ts";
import { blockedDecisionWork } from "#functions/decisions/sign/signature-work.rules.ts";
import { isInReview } from "#functions/nominations/stages/desk-actions.rules.ts";
import { missedDraftDays } from "#functions/nominations/submit/submit-work.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import {
  canReadNomination,
  findDeskSeat,
  findViewerSeat,
  findWriterSeat,
} from "#functions/platform/pure/permissions.ts";
import {
  findResponsibleSeat,
  groupTasks,
  type ListedWork,
  markCut,
  type TaskRow,
  toTask,
  type Work,
} from "#functions/who-may-act/asked/task.rules.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { listConflictingDecisionIds } from "#functions/who-may-act/signer-conflicts.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { MissedDrafts } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { isCountOverdue, isCountBlocked, isDecisionBlocked } from "#schemas/rules/open-counts.rules.ts";
import { addSeconds, endOfDay, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { maxListed } from "#schemas/work/list-limits.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { findStageWork, listWork } from "../kinds.rules.ts";
import { loadHeldCounts } from "../stalls/load-held-counts.ts";
import { findProvinceSilence, silentProvinceWork } from "../stalls/silent-province.rules.ts";
import { overdueWork, stallWork } from "../stalls/stall-work.rules.ts";
import { findCurrentStall } from "../stalls/stall.rules.ts";
import { loadBlockedWork, loadObjectionWork } from "./load-blocked-work.ts";
import { addContacts, dropFutileCalls } from "./load-contacts.ts";
import { loadDossiers } from "./load-dossiers.ts";
import { loadEscalatedWork } from "./load-escalated.ts";
import { loadLinkedWork } from "./load-linked-work.ts";
import { loadOperationWork } from "./load-operation-work.ts";
import {
  loadInheritedSubmissionWork,
  loadRegistryWork,
  loadRequestWork,
  loadUnitWork,
  loadUnsubmittedWork,
} from "./load-registry-work.ts";
import { maxRows, type PersonLists, queryLists } from "./query-lists.ts";
import { withTotal } from "./totals.rules.ts";
import type { WorkDeps } from "./work-deps.ts";

/** What waits for a person, and the open or recent dossiers that they have passed on. */
export type TaskOverview = {
  readonly rows: readonly TaskRow[];
  /** Whether further votes or decisions wait, which have no row. */
  readonly areRowsCut: boolean;
  readonly sent: readonly ListedNomination[];
  /** The latest nominations of the person's own units. */
  readonly owned: { readonly items: readonly ListedNomination[]; readonly hasMore: boolean };
  /** Where the person holds a seat. */
  readonly organisations: readonly Organisation[];
};

/**
 * Loads what waits for a person. All queries finish before the records that they name are read, so those reads share
 * their batches.
 */
export async function loadTasks(deps: WorkDeps, viewer: Viewer): Promise<TaskOverview> {
  const now = deps.clock.now();
  const [lists, judge] = await Promise.all([queryLists(deps, viewer), loadJudge(deps, viewer)]);

  const pendingOrganisations = deps.registry.findOrganisations(
    viewer.seats.map(({ organisationId }) => organisationId),
  );
  const [objected, organisations, appraised, ...work] = await Promise.all([
    loadObjectionWork(deps, lists.objections.items, judge),
    pendingOrganisations,
    deps.nominations.findMany([...new Set(lists.appraised.flatMap(({ ids }) => ids))]),
    loadDossierWork(deps, lists),
    loadStalledWork(deps, lists),
    loadBlockedWork(deps, viewer, lists),
    loadOverdueWork(deps, viewer, lists),
    loadLinkedWork(deps, viewer, lists.links, lists.known).then((linked) =>
      // Work with a group, such as a ballot, has a row of its own and no count.
      linked.map((one) => ({
        ...one,
        hasMore: !one.group && lists.links.length >= maxListed.links,
      })),
    ),
    loadOperationWork(deps, viewer),
    loadReplacementWork(deps, viewer),
    loadSilentReviewerWork(deps, viewer, pendingOrganisations),
    loadRequestWork(deps, viewer, lists),
    loadUnitWork(deps, viewer, lists, pendingOrganisations),
    loadRegistryWork(deps, lists),
    loadUnsubmittedWork(deps, lists),
    loadInheritedSubmissionWork(deps, viewer),
    loadEscalatedWork(deps, lists.escalations, lists.known),
    ...lists.missed.map((missed) => loadMissedWork(deps, missed)),
  ]);

  const listDossiers = (nominations: readonly ListedNomination[]) =>
    nominations.flatMap((nomination) => listWork("dossier", { nomination }, now));
  // No queue lists a national dossier under its writer, and its revision is work only with its stage.
  const returned = appraised.filter((one) => one.state === "returned" && findWriterSeat(viewer, one));
  const revisions = (await loadDossiers(deps, returned)).flatMap((dossier) => listWork("dossier", dossier, now));

  const { unsigned, owned } = lists;
  const blocked = unsigned.items.filter((decision) => isDecisionBlocked(decision, lists.counts));
  const isInBlockedDecision = (one: ListedNomination) => blocked.some(({ id }) => id === one.decisionId);
  const conflictingIds = findViewerSeat(viewer, ["chairman"])
    ? await listConflictingDecisionIds(deps, unsigned.items, viewer.person)
    : [];

  const tasks = [
    // First, because a decision's task also comes with each of its dossiers, whose list may be cut.
    ...markCut(
      unsigned.items.flatMap((decision) =>
        blocked.includes(decision) ? [blockedDecisionWork(decision)] : listWork("decision", { decision }, now),
      ),
      unsigned.hasMore,
    ),
    ...work.flat(),
    ...listDossiers(owned.items),
    ...markCut(objected, lists.objections.hasMore),
    ...listDossiers(appraised),
    ...revisions,
    ...markCut(
      lists.awaitedAnswers.flatMap((awaited) => listWork("submission", awaited, now)),
      lists.awaitedAnswers.length >= maxListed.awaitedAnswers,
    ),
  ]
    .flatMap((one) => toTask(one, judge, now) ?? [])
    .filter(({ kind, subject }) => !(kind === "sign" && conflictingIds.includes(subject.id)));

  const held = new Set(tasks.flatMap(({ isStage, nomination }) => (isStage ? [nomination?.id] : [])));
  const loaded = lists.dossiers.flatMap(({ items }) => items);
  // A resubmitted dossier may wait for this reviewer again, in the unread part of a long queue.
  const mayWait = (one: ListedNomination) =>
    isInReview(one) &&
    viewer.seats.some((seat) => one.holder && seatKey(seat) === seatKey(one.holder)) &&
    !loaded.some(({ id }) => id === one.id);
  const sent = [
    ...owned.items.filter(({ state }) => state === "in-stage" || state === "closed"),
    // A review that the desk reassigned to another province gives no lasting right to the dossier.
    ...appraised.filter((one) => !held.has(one.id) && !mayWait(one) && canReadNomination(viewer, one)),
    ...loaded.filter(
      (one) => one.decisionId !== undefined && !held.has(one.id) && !isBlocked(one) && !isInBlockedDecision(one),
    ),
  ];
  const unsubmitted = new Map(lists.appraised.map((one) => [one.allianceId, one.unsubmitted?.total ?? 0]));
  const known = { counts: lists.counts, seats: viewer.seats, loaded, unsubmitted };
  const rows = groupTasks(await dropFutileCalls(deps, tasks), now).map((row) => withTotal(row, known));
  return {
    rows: await addContacts(deps, rows),
    areRowsCut: lists.hasUnreadGroups,
    sent,
    owned,
    organisations,
  };
}

/** Lists a dossier's work, and the desk's if that is obstructed. */
function listWithStall(dossier: DossierRecord, now: Instant): Work[] {
  const work = listWork("dossier", dossier, now);
  const stage = work.find(({ isStage }) => isStage);
  return [...work, ...stallWork(dossier, stage, now)];
}

async function loadDossierWork(deps: WorkDeps, { dossiers, known }: PersonLists) {
  const perList = dossiers.map(async ({ items, hasMore }) => {
    const records = await loadDossiers(deps, items, known);
    return markCut(
      records.flatMap((dossier) => listWithStall(dossier, deps.clock.now())),
      hasMore,
    );
  });
  return (await Promise.all(perList)).flat();
}

async function loadOverdueWork(deps: WorkDeps, viewer: Viewer, { counts, known }: PersonLists): Promise<ListedWork[]> {
  if (!findDeskSeat(viewer)) return [];
  const overdue = counts.filter(
    (count) => isCountOverdue(count, deps.clock.now()) || (count.decisionId && isCountBlocked(count)),
  );
  return overdueWork(await loadHeldCounts(deps, overdue, known), viewer);
}

/** A recorded stall may be out of date, so the nomination and the seats decide whether it applies. */
async function loadStalledWork(deps: WorkDeps, { stalls, known }: PersonLists) {
  const now = deps.clock.now();
  const found = await deps.nominations.findMany(stalls.items.map(({ nominationId }) => nominationId));
  const vacant = found.filter((nomination) => findCurrentStall(stalls.items, nomination)?.kind === "vacant");
  const [dossiers, terms] = await Promise.all([
    loadDossiers(deps, found, known),
    Promise.all(
      vacant.flatMap(({ holder }) => (holder ? [deps.registry.listSeatsByOrganisation(holder.organisationId)] : [])),
    ),
  ]);
  const heldSeats = new Set(
    terms
      .flat()
      .filter((term) => isInForce(term, toLocalDate(now)))
      .map(seatKey),
  );
  const work = dossiers.flatMap((dossier) => {
    const stall = findCurrentStall(stalls.items, dossier.nomination);
    const stage = stall?.kind === "vacant" ? findStageWork(dossier, now) : undefined;
    const seat = stage && findResponsibleSeat(stage);
    return listWithStall({ ...dossier, stall: seat && heldSeats.has(seatKey(seat)) ? undefined : stall }, now);
  });
  return markCut(work, stalls.hasMore);
}

/** An alliance's other seats have no list of its reviewer's dossiers, so this reads those due first. */
async function loadSilentReviewerWork(
  deps: WorkDeps,
  viewer: Viewer,
  pendingOrganisations: Promise<readonly Organisation[]>,
): Promise<Work[]> {
  const now = deps.clock.now();
  const queues = (await pendingOrganisations)
    .filter(({ id, kind }) => kind === "provincial-alliance" && !findViewerSeat(viewer, ["reviewer"], id))
    .flatMap(({ id: organisationId }) =>
      [false, true].map((votes) =>
        deps.taskSources.listQueue({ role: "reviewer", organisationId }, votes, maxRows.stalls),
      ),
    );
  const silent = (await Promise.all(queues)).flat().filter((one) => findProvinceSilence(one, now));
  const dossiers = await loadDossiers(deps, silent);
  return markCut(
    dossiers.flatMap((dossier) => silentProvinceWork(dossier, now)),
    silent.length >= maxRows.stalls,
  );
}

async function loadReplacementWork(deps: WorkDeps, { seats }: Viewer): Promise<ListedWork[]> {
  if (!audiences.copyConfirmers.roles.some((role) => seats.some((seat) => seat.role === role))) return [];
  return (await loadOpenReplacements(deps)).flatMap((record) => listWork("replacement", record, deps.clock.now()));
}

async function loadMissedWork(
  { clock, nominations, registry }: WorkDeps,
  { seasonId, due, nominationIds }: MissedDrafts,
): Promise<ListedWork[]> {
  if (addSeconds(due, missedDraftDays * 86_400) < clock.now()) return [];
  const season = await registry.findSeason(seasonId);
  // The season has been extended since.
  if (!season || endOfDay(season.closes) !== due) return [];
  const drafts = await nominations.findMany(nominationIds.slice(0, maxRows.missed));
  return markCut(
    drafts.flatMap((nomination) => listWork("dossier", { nomination, season, wasFinished: true }, clock.now())),
    nominationIds.length > maxRows.missed,
  );
}
