import * as providers from "#functions/adapters/providers.ts";
import { signingSeat } from "#functions/decisions/sign/signature-work.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { listLateWork } from "#functions/who-may-act/asked/task.rules.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { loadObjectionWork } from "#functions/work/records/load-blocked-work.ts";
import { loadEscalatedWork } from "#functions/work/records/load-escalated.ts";
import { listSessionsInScope, loadHeldCounts } from "#functions/work/stalls/load-held-counts.ts";
import { loadRemindersFromQuery } from "#functions/work/stalls/reminded-today.ts";
import type { Decision } from "#schemas/decision.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate, addSeconds } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { isFiltered, parseDeskFilter } from "./desk-filter.rules.ts";
import { DeskPage, type DeskNotice, deskNotices } from "./desk.page.tsx";
import { getBoardScope } from "./desk.rules.ts";
import { loadAllHolders, loadOneHolder } from "./holders/load-board.ts";
import { namesWholeBoard } from "./named/named-dossiers.rules.ts";

const decisionsPerPage = 25;

/** An email that no later one makes good stays undelivered for ever, so the page names it only this long. */
const failedMailDays = 30;

/** Limit on the recorded stalls from which one page takes its causes. */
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

/** Shows the open nominations by name if they are few and else by holder, or with `holder` the nominations of one. */
export async function showDesk(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query, viewer }: SignedInRequest,
): Promise<Reply> {
  const filter = parseDeskFilter(query);
  const opened = query.get("holder") ?? undefined;
  const cursorOf = (parameter: string) => query.get(parameter) ?? undefined;
  const now = deps.clock.now();
  const scope = getBoardScope(pageContext);
  const showsOverview = opened === undefined && !isFiltered(filter);
  const [allCounts, stalls, nationalSeasons, sessions, decisionPage, seats, mails, failed, delayed, ...others] =
    await Promise.all([
      deps.nominations.countOpen(),
      opened === undefined ? deps.stalls.listBySeverity(maxStalled, cursorOf("stalled")) : undefined,
      deps.registry.listSeasons(),
      listSessionsInScope(deps, scope),
      showsOverview ? deps.decisions.listUnfinishedPage(decisionsPerPage, cursorOf("decisions")) : undefined,
      deps.registry.listNonOfficerSeats(toLocalDate(now)),
      deps.mailRecords.listLatestUndelivered(now),
      deps.mailRecords.listFailed(cursorOf("failed")),
      deps.mailRecords.listDelayed(now, cursorOf("delayed")),
      showsOverview ? deps.taskSources.listOpenObjections(cursorOf("objections")) : { items: [] },
      showsOverview ? deps.stalls.listEscalations() : [],
      loadRemindersFromQuery(deps, query),
      deps.stalls.listAwaitedApprovals(),
    ]);
  const [objections, escalations, remindedBefore, approvals] = others;
  const { undelivered, isCut: areMailsCut } = mails;
  const listedDecisions = decisionPage?.items ?? [];
  const [counts, ownSeasons] = await Promise.all([
    loadHeldCounts(deps, allCounts, { sessions, decisions: listedDecisions }, scope),
    scope === "national" ? [] : loadProvincialSeasons(deps, allCounts),
  ]);
  const seasons = [...ownSeasons, ...nationalSeasons];
  const decisions = [...new Set([...listedDecisions, ...counts.flatMap(({ decision }) => decision ?? [])])];
  const surroundings = {
    seasons,
    sessions,
    decisions,
    counts: allCounts,
    seats,
    undelivered,
    areMailsCut,
    withReminders: true,
  };
  const context = {
    language: pageContext.language,
    isAdministrator: findViewerSeat(viewer, ["administrator"]) !== undefined,
    judge: await loadJudge(deps, viewer),
    approvals,
    hasDesk: seats.some(({ role }) => role === "desk"),
    returnTo: pageContext.path,
    now,
  };
  const facts = { counts, filter, scope, surroundings, context };
  const [{ rows, dossiers, queue }, otherWork, objected, operation, recipients] = await Promise.all([
    opened === undefined
      ? loadAllHolders(deps, facts, stalls?.items ?? [])
      : loadOneHolder(deps, facts, opened, cursorOf("after")),
    loadEscalatedWork(
      deps,
      escalations.filter(({ isListed }) => isListed),
      surroundings,
    ),
    loadObjectionWork(deps, objections.items, context.judge),
    // Here they join the rows' batch read.
    deps.operation.load(),
    deps.registry.findPeople([...new Set(failed.items.map(({ personId }) => personId))]),
  ]);
  // `name` may also be a nominee's, whom the search finds.
  if (rows.length === 0 && filter.name.trim() !== "")
    return seeOther(`${routes.search()}?${new URLSearchParams({ q: filter.name }).toString()}`);
  const ownIds = objected.flatMap(({ decides, subject }) =>
    decides && isOwnDeskCase(decides, context.judge) ? subject.id : [],
  );
  const signers = seats.filter((seat) => seatKey(seat) === seatKey(signingSeat)).map(({ personId }) => personId);
  const listUnreachedSigners = ({ id }: Decision) =>
    findUnreachedRecipients(undelivered.get(id) ?? [], now)
      .filter(({ personId }) => signers.includes(personId))
      .map(({ name }) => name);
  const isRecent = ({ at }: { readonly at: Instant }) => at > addSeconds(now, -failedMailDays * 86_400);
  const hasAllStalls = stalls?.next === undefined && !query.has("stalled");
  const isNamed = !queue && hasAllStalls && namesWholeBoard(dossiers, rows);
  const namedIds = dossiers
    .filter(({ cause }) => isNamed && cause?.kind === "objection")
    .map(({ nomination }) => nomination.id);
  const hiddenIds = new Set([...ownIds, ...namedIds]);

  return htmlReply(pageContext, DeskPage, {
    now,
    rows,
    dossiers,
    isNamed,
    queue,
    counts,
    nextStalls: stalls?.next,
    lateWork: listLateWork(otherWork, now),
    filter,
    seasons,
    sessions,
    decisions: listedDecisions,
    nextDecisions: decisionPage?.next,
    objections: { ...objections, items: objections.items.filter(({ nominationId }) => !hiddenIds.has(nominationId)) },
    unreached: new Map(listedDecisions.map((decision) => [decision.id, listUnreachedSigners(decision)])),
    warnings: {
      ...operation,
      undelivered: [...undelivered.values()].flat().filter(isRecent),
      failuresCursor: query.get("failures"),
      failed: failed.items.every(isRecent) ? failed : { items: failed.items.filter(isRecent) },
      delayed,
      recipients,
    },
    notice: parseNotice(query.get("said")),
    remindedBefore,
    bulkResult: { done: parseCount(query.get("done")), left: parseCount(query.get("left")) },
  });
}

async function loadProvincialSeasons(
  { registry }: DepsFrom<typeof dependencies>,
  counts: readonly OpenCount[],
): Promise<Season[]> {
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
