import type { Decision } from "../../../schemas/decision.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { sumCounts, toOpenCount } from "../../../schemas/rules/open-counts.rules.ts";
import { isProvincial } from "../../../schemas/rules/provincial.rules.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { seatKey } from "../../../schemas/work/obligation.ts";
import * as providers from "../../adapters/providers.ts";
import { signingSeat } from "../../decisions/sign/signature-work.rules.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { findUnreachedRecipients } from "../../platform/mails/unreached.rules.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { findViewerSeat } from "../../platform/pure/permissions.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import { listUnreachedNames } from "../../votes/turnout/unreached.rules.ts";
import { loadEscalatedWork } from "../../work/records/load-escalated.ts";
import { loadRemindersFromQuery } from "../../work/stalls/reminded-today.ts";
import { listLateWork } from "../../work/task.rules.ts";
import { groupStalledRows } from "./alerts/stall-groups.rules.ts";
import { loadRecordedRows, loadRowsWithStalls } from "./alerts/stalled-rows.ts";
import { isFiltered, parseDeskFilter } from "./desk-filter.rules.ts";
import { DeskPage, type DeskNotice, deskNotices } from "./desk.page.tsx";
import type { DeskRow } from "./desk.rules.ts";
import { loadOpenNominations } from "./list-desk.ts";
import { buildPipeline, countStalled, isCountable, selectMatches, selectUndecided } from "./pipeline.rules.ts";

const decisionsPerPage = 25;

/** Limit on the recorded stalls shown besides those among the listed nominations. */
const maxStalled = 20;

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

/**
 * Shows the desk's board: stalled nominations and all open ones, with holders, due dates and
 * undelivered emails.
 */
export async function showDesk(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query, viewer }: SignedInRequest,
): Promise<Reply> {
  const filter = parseDeskFilter(query);
  const cursor = query.get("after") ?? undefined;
  const now = deps.clock.now();
  const stalledCursor = isFiltered(filter) ? undefined : (query.get("stalled") ?? undefined);
  // Skip the overview when the user is filtering or paging through the main list.
  const showsOverview = stalledCursor !== undefined || (cursor === undefined && !isFiltered(filter));
  const [
    worstStalls,
    list,
    seasons,
    openSessions,
    decisionPage,
    officeSeats,
    { undelivered, isCut: areMailsCut },
    failed,
    delayed,
    objectionPage,
    earlierReminders,
    escalations,
  ] = await Promise.all([
    showsOverview ? deps.stalls.listBySeverity(maxStalled, stalledCursor) : undefined,
    loadOpenNominations(deps, filter, cursor),
    deps.registry.listSeasons(),
    deps.sessions.listUnfinished("national"),
    showsOverview
      ? deps.decisions.listUnfinishedPage(decisionsPerPage, query.get("decisions") ?? undefined)
      : undefined,
    deps.registry.listNonOfficerSeats(toLocalDate(now)),
    deps.mailRecords.listLatestUndelivered(now),
    deps.mailRecords.listFailed(query.get("failed") ?? undefined),
    deps.mailRecords.listDelayed(now, query.get("delayed") ?? undefined),
    showsOverview ? deps.taskSources.listOpenObjections(query.get("objections") ?? undefined) : undefined,
    loadRemindersFromQuery(deps, query),
    showsOverview ? deps.stalls.listEscalations() : [],
  ]);
  const openDecisions = decisionPage?.items ?? [];
  const objections = objectionPage?.items ?? [];
  const signers = officeSeats.filter((seat) => seatKey(seat) === seatKey(signingSeat)).map(({ personId }) => personId);
  const mailsAbout = (id: string) => undelivered.get(id) ?? [];
  const surroundings = {
    seasons,
    sessions: openSessions,
    decisions: openDecisions,
    undelivered,
    areMailsCut,
    withReminders: true,
  };
  const isWhole = cursor === undefined && list.next === undefined;
  const [recordedRows, rows, otherWork, allCounts, operation] = await Promise.all([
    loadRecordedRows(deps, worstStalls?.items ?? [], surroundings),
    loadRowsWithStalls(deps, list.items, surroundings),
    loadEscalatedWork(
      deps,
      escalations.filter(({ isListed }) => isListed),
      { ...surroundings, seats: officeSeats },
    ),
    isWhole || !isCountable(filter)
      ? list.items.flatMap((one) => toOpenCount(one) ?? [])
      : deps.nominations.countOpen(),
    // Here it joins the rows' batch read.
    deps.operation.load(),
  ]);
  const isForViewer = ({ nomination, stall }: DeskRow) =>
    stall?.kind !== "overdue" || !isProvincial(nomination) || findViewerSeat(viewer, ["administrator"]) !== undefined;
  const unreachedSigners = ({ id }: Decision) =>
    findUnreachedRecipients(mailsAbout(id), now)
      .filter(({ personId }) => signers.includes(personId))
      .map(({ name }) => name);
  const unreached = new Map([
    ...openSessions.map((item) => [item.id, listUnreachedNames(item, mailsAbout(item.id), now)] as const),
    ...openDecisions.map((item) => [item.id, unreachedSigners(item)] as const),
  ]);
  const groups = groupStalledRows([...recordedRows.filter(isForViewer), ...(stalledCursor === undefined ? rows : [])]);
  const counts = allCounts.filter((count) => !isProvincial(count));
  const undecided = selectUndecided(counts, openSessions);
  const obstructed = groups
    .flat()
    .filter(({ stall, nomination }) => stall.kind !== "overdue" && !isProvincial(nomination))
    .flatMap(({ nomination }) => toOpenCount(nomination) ?? []);
  const listedUndecided = selectUndecided(obstructed, openSessions);
  const stalled = [...undecided, ...obstructed.filter((one) => !listedUndecided.includes(one))];
  const areStallsCut = stalledCursor !== undefined || (!isWhole && (!worstStalls || worstStalls.next !== undefined));
  const matches = selectMatches(counts, filter, now);
  const shown = [...groups.flat(), ...rows.filter(({ stall }) => !stall)]
    .flatMap(({ nomination }) => toOpenCount(nomination) ?? [])
    .filter((count) => !isProvincial(count));
  return htmlReply(pageContext, DeskPage, {
    now,
    showsOverview,
    pipeline: showsOverview ? { columns: buildPipeline(counts, stalled, now), areStallsCut } : undefined,
    total: matches && sumCounts(matches),
    groups,
    unlistedStalls: Math.max(
      0,
      countStalled(matches ?? [], openSessions, now) - countStalled(shown, openSessions, now),
    ),
    lateWork: listLateWork(otherWork, now),
    hasMoreStalled:
      areStallsCut ||
      objectionPage?.next !== undefined ||
      worstStalls?.next !== undefined ||
      (list.next !== undefined && rows.at(-1)?.overdue === true),
    moreStalled:
      worstStalls?.next === undefined
        ? undefined
        : `${routes.desk()}?${new URLSearchParams({ stalled: worstStalls.next }).toString()}#stalled`,
    rows: rows.filter(
      ({ nomination, stall }) => !stall && !objections.some(({ nominationId }) => nominationId === nomination.id),
    ),
    filter,
    seasons,
    sessions: openSessions,
    decisions: openDecisions,
    nextDecisions: decisionPage?.next,
    objections,
    nextObjections: objectionPage?.next,
    unreached,
    warnings: {
      ...operation,
      undelivered: [...undelivered.values()].flat(),
      failuresCursor: query.get("failures"),
      failed: areMailsCut ? failed : undefined,
      delayed: delayed.next !== undefined || query.has("delayed") ? delayed : undefined,
    },
    more: list.next === undefined ? undefined : deskUrl(query, list.next),
    sheetHref: deskUrl(query, undefined).replace(routes.desk(), routes.deskSheet()),
    first: cursor === undefined ? undefined : deskUrl(query, undefined),
    notice: parseNotice(query.get("said")),
    remindedBefore: earlierReminders,
    bulkResult: { done: parseCount(query.get("done")), left: parseCount(query.get("left")) },
  });
}

const overviewCursors = ["stalled", "decisions", "objections", "failures", "failed", "delayed"];

const deskUrl = (query: URLSearchParams, after: string | undefined): string => {
  const next = new URLSearchParams(query);
  next.delete("after");
  for (const param of ["said", "mail", "done", "left", "all", ...overviewCursors]) next.delete(param);
  if (after !== undefined) next.set("after", after);
  const text = next.toString();
  return text === "" ? routes.desk() : `${routes.desk()}?${text}`;
};

const parseNotice = (value: string | null): DeskNotice | undefined => deskNotices.find((item) => item === value);

const parseCount = (text: string | null): number => (/^\d{1,3}$/.test(text ?? "") ? Number(text) : 0);

export const handler = page({
  name: "show-desk",
  for: audiences.desk,
  run: inject(dependencies, showDesk),
});
