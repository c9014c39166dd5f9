import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Page } from "#functions/ports/paging.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { selectStillOpen, selectWatchedByDesk } from "#functions/votes/turnout/silence.rules.ts";
import { listLateWork } from "#functions/who-may-act/asked/task.rules.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { loadObjectionWork } from "#functions/work/records/load-blocked-work.ts";
import { loadEscalatedWork } from "#functions/work/records/load-escalated.ts";
import { listSessionsInScope, loadHeldCounts } from "#functions/work/stalls/load-held-counts.ts";
import { loadRemindersFromQuery } from "#functions/work/stalls/reminded-today.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Objection } from "#schemas/nominations/objection.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { isOwnDeskCase, type Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate, addSeconds } from "#schemas/values/dates.ts";
import { seatKey, signingSeat } from "#schemas/work/obligation.ts";
import type { OperationWarnings } from "./alerts/operation.page.tsx";
import { listShownBounceIds } from "./alerts/shown-bounces.rules.ts";
import { isFiltered, parseDeskFilter } from "./desk-filter.rules.ts";
import { DeskPage, type DeskNotice, deskNotices } from "./desk.page.tsx";
import { getBoardScope } from "./desk.rules.ts";
import { withoutShownInterruptions } from "./holders/holder-rows.rules.ts";
import { type Board, type BoardFacts, loadAllHolders, loadOneHolder } from "./holders/load-board.ts";
import { loadLeaderTerms } from "./holders/load-leader-terms.ts";
import { markLackingBallots, namesWholeBoard } from "./named/named-dossiers.rules.ts";

const decisionsPerPage = 25;

/** An email that no later one makes good stays undelivered for ever, so the page names it only this long. */
const failedMailDays = 30;

/** Limit on the recorded stalls from which one page takes its causes. */
const maxStalled = 20;

const emptyPage: Page<never> = { items: [] };

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.nominations,
  providers.operation,
  providers.registry,
  providers.sessions,
  providers.stalls,
  providers.taskSources,
];

type DeskDeps = DepsFrom<typeof dependencies>;
type ShownBoard = Board & { readonly isNamed: boolean; readonly hasAllStalls: boolean };
type Lists = Awaited<ReturnType<typeof loadLists>>;

/** Shows the open nominations by name if they are few and else by holder, or with `holder` the nominations of one. */
export async function showDesk(deps: DeskDeps, request: SignedInRequest): Promise<Reply> {
  const { pageContext, query } = request;
  const [lists, remindedBefore] = await Promise.all([loadLists(deps, request), loadRemindersFromQuery(deps, query)]);
  const facts = await loadBoardFacts(deps, request, lists);
  const { counts, filter, surroundings, context } = facts;
  const { now } = context;

  const lateEscalations = lists.escalations.filter(({ isListed }) => isListed);
  // All of these share their batch reads.
  const [board, otherWork, objections, warnings, leaderTerms] = await Promise.all([
    loadBoard(deps, query, facts, lists),
    loadEscalatedWork(deps, lateEscalations, surroundings),
    loadAnswerableObjections(deps, lists.objections.items, context.judge),
    loadWarnings(deps, lists, now),
    loadLeaderTerms(deps, counts),
  ]);
  // `name` may also be a nominee's, whom the search finds.
  if (board.rows.length === 0 && filter.name.trim() !== "")
    return seeOther(`${routes.search()}?${new URLSearchParams({ q: filter.name }).toString()}`);

  const decisions = lists.decisions.items;
  const shownIds = listShownBounceIds(board);
  const silentVotes = selectWatchedByDesk(warnings.silentVotes, pageContext);
  const silentIds = selectStillOpen(silentVotes, now).map(({ sessionId }) => sessionId);
  const lateWork = listLateWork(withoutShownInterruptions(otherWork, board.rows), now);
  return htmlReply(pageContext, DeskPage, {
    ...board,
    dossiers: markLackingBallots(board.dossiers, silentIds),
    silentIds,
    hasOtherTrouble: silentIds.length + lateWork.length > 0,
    now,
    counts,
    terms: [...surroundings.seats, ...leaderTerms],
    filter,
    seasons: surroundings.seasons,
    sessions: lists.sessions,
    nextStalls: lists.stalls.next,
    lateWork,
    decisions,
    nextDecisions: lists.decisions.next,
    objections: { ...lists.objections, items: objections.filter((one) => !isNamedOnBoard(one, board)) },
    unreached: new Map(
      decisions.map((decision) => [decision.id, listUnreachedSigners(decision, lists, shownIds, now)]),
    ),
    warnings: { ...withoutRecipients(warnings, shownIds), silentVotes, failuresCursor: query.get("failures") },
    notice: parseNotice(query.get("said")),
    remindedBefore,
    bulkResult: {
      done: parseCount(query.get("done")),
      left: parseCount(query.get("left")),
      hasPostponed: query.has("postponed"),
    },
  });
}

/** Loads the lists that depend on no other. */
async function loadLists(deps: DeskDeps, request: SignedInRequest) {
  const { query } = request;
  const now = deps.clock.now();
  const [board, mail, overview] = await Promise.all([
    loadBoardLists(deps, request, now),
    loadMailLists(deps, query, now),
    loadOverviewLists(deps, query),
  ]);
  return { ...board, ...mail, ...overview };
}

async function loadBoardLists(deps: DeskDeps, { pageContext, query }: SignedInRequest, now: Instant) {
  const [counts, stalls, seasons, sessions, seats, approvals] = await Promise.all([
    deps.nominations.countOpen(),
    query.has("holder") ? emptyPage : deps.stalls.listBySeverity(maxStalled, getCursor(query, "stalled")),
    deps.registry.listSeasons(),
    listSessionsInScope(deps, getBoardScope(pageContext)),
    deps.registry.listNonOfficerSeats(toLocalDate(now)),
    deps.stalls.listAwaitedApprovals(),
  ]);
  return { counts, stalls, seasons, sessions, seats, approvals };
}

async function loadMailLists({ mailRecords }: DeskDeps, query: URLSearchParams, now: Instant) {
  const [mails, failed, delayed] = await Promise.all([
    mailRecords.listLatestUndelivered(now),
    mailRecords.listFailed(getCursor(query, "failed")),
    mailRecords.listDelayed(now, getCursor(query, "delayed")),
  ]);
  return { mails, failed, delayed };
}

/** Only the unfiltered board has decisions, objections and other late work. */
async function loadOverviewLists(deps: DeskDeps, query: URLSearchParams) {
  const showsOverview = !query.has("holder") && !isFiltered(parseDeskFilter(query));
  const [decisions, objections, escalations] = await Promise.all([
    showsOverview ? deps.decisions.listUnfinishedPage(decisionsPerPage, getCursor(query, "decisions")) : emptyPage,
    showsOverview ? deps.taskSources.listOpenObjections(getCursor(query, "objections")) : emptyPage,
    showsOverview ? deps.stalls.listEscalations() : [],
  ]);
  return { decisions, objections, escalations };
}

const getCursor = (query: URLSearchParams, parameter: string): string | undefined => query.get(parameter) ?? undefined;

async function loadBoardFacts(
  deps: DeskDeps,
  { pageContext, query, viewer }: SignedInRequest,
  lists: Lists,
): Promise<BoardFacts> {
  const { sessions, seats, approvals, mails } = lists;
  const scope = getBoardScope(pageContext);
  const [counts, ownSeasons, judge] = await Promise.all([
    loadHeldCounts(deps, lists.counts, { sessions, decisions: lists.decisions.items }, scope),
    scope === "national" ? [] : loadProvincialSeasons(deps, lists.counts),
    loadJudge(deps, viewer),
  ]);

  const surroundings = {
    seasons: [...ownSeasons, ...lists.seasons],
    sessions,
    decisions: [...new Set([...lists.decisions.items, ...counts.flatMap(({ decision }) => decision ?? [])])],
    counts: lists.counts,
    seats,
    undelivered: mails.undelivered,
    areMailsCut: mails.isCut,
    withReminders: true,
  };
  const context = {
    language: pageContext.language,
    isAdministrator: findViewerSeat(viewer, ["administrator"]) !== undefined,
    judge,
    approvals,
    hasDesk: seats.some(({ role }) => role === "desk"),
    returnTo: pageContext.path,
    now: deps.clock.now(),
  };
  return { counts, filter: parseDeskFilter(query), scope, surroundings, context };
}

async function loadBoard(
  deps: DeskDeps,
  query: URLSearchParams,
  facts: BoardFacts,
  { stalls, escalations }: Lists,
): Promise<ShownBoard> {
  const opened = query.get("holder");
  if (opened !== null)
    return {
      ...(await loadOneHolder(deps, facts, opened, getCursor(query, "after"))),
      isNamed: false,
      hasAllStalls: false,
    };

  const escalatedIds = escalations.filter(({ type }) => type === "dossier").map(({ id }) => id);
  const board = await loadAllHolders(deps, facts, stalls.items, escalatedIds);
  const hasAllStalls = stalls.next === undefined && !query.has("stalled") && !board.hasUnreadInterruptions;
  return { ...board, hasAllStalls, isNamed: hasAllStalls && namesWholeBoard(board.dossiers, board.rows) };
}

/** Leaves out the objections in the viewer's own case. */
async function loadAnswerableObjections(
  deps: DeskDeps,
  open: readonly Objection[],
  judge: Judge,
): Promise<Objection[]> {
  const work = await loadObjectionWork(deps, open, judge);
  const ownIds = work.flatMap(({ decides, subject }) => (decides && isOwnDeskCase(decides, judge) ? subject.id : []));
  return open.filter(({ nominationId }) => !ownIds.includes(nominationId));
}

function isNamedOnBoard({ nominationId }: Objection, { isNamed, dossiers }: ShownBoard): boolean {
  return (
    isNamed && dossiers.some(({ nomination, cause }) => nomination.id === nominationId && cause?.kind === "objection")
  );
}

async function loadWarnings(
  deps: DeskDeps,
  { mails, failed, delayed }: Lists,
  now: Instant,
): Promise<OperationWarnings> {
  const [operation, recipients] = await Promise.all([
    deps.operation.load(),
    deps.registry.findPeople([...new Set(failed.items.map(({ personId }) => personId))]),
  ]);

  const isRecent = ({ at }: { readonly at: Instant }) => at > addSeconds(now, -failedMailDays * 86_400);
  return {
    ...operation,
    undelivered: [...mails.undelivered.values()].flat().filter(isRecent),
    failed: failed.items.every(isRecent) ? failed : { items: failed.items.filter(isRecent) },
    delayed,
    recipients,
  };
}

function withoutRecipients(warnings: OperationWarnings, personIds: ReadonlySet<string>): OperationWarnings {
  const { undelivered, failed } = warnings;
  const isOther = ({ personId }: { readonly personId: string }) => !personIds.has(personId);
  return {
    ...warnings,
    undelivered: undelivered.filter(isOther),
    failed: { ...failed, items: failed.items.filter(isOther) },
  };
}

function listUnreachedSigners(
  { id }: Decision,
  { seats, mails }: Lists,
  shownIds: ReadonlySet<string>,
  now: Instant,
): string[] {
  const signers = seats.filter((seat) => seatKey(seat) === seatKey(signingSeat)).map(({ personId }) => personId);
  return findUnreachedRecipients(mails.undelivered.get(id) ?? [], now)
    .filter(({ personId }) => signers.includes(personId) && !shownIds.has(personId))
    .map(({ name }) => name);
}

async function loadProvincialSeasons({ registry }: DeskDeps, counts: readonly OpenCount[]): Promise<Season[]> {
  const ids = new Set(counts.filter(isProvincial).map(({ seasonId }) => seasonId));
  const seasons = await Promise.all([...ids].map((id) => registry.findSeason(id)));
  return seasons.filter((season) => season !== undefined);
}

const parseNotice = (value: string | null): DeskNotice | undefined => deskNotices.find((item) => item === value);

const parseCount = (text: string | null): number => (/^\d{1,3}$/.test(text ?? "") ? Number(text) : 0);

export const handler = page({
  name: "show-desk",
  for: audiences.desk,
  run: inject(dependencies, showDesk),
});
