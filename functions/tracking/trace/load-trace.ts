import { findVoteClosing, isOnList } from "#functions/nominations/stages/waiting.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat, canContactHolder } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadMissedVote } from "#functions/votes/session/early/left-out.ts";
import type { Work } from "#functions/who-may-act/asked/task.rules.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { findNextDigestTime } from "#functions/work/digest/send-daily-digest.ts";
import { listHelpActions, needsDeskToReassign } from "#functions/work/stalls/help.rules.ts";
import { findQueueHead, loadWaits, type WaitDeps } from "#functions/work/stalls/load-waits.ts";
import type { HelpAction } from "#functions/work/stalls/remedies.rules.ts";
import { detectStall, type DossierWait, findCurrentStall } from "#functions/work/stalls/stall.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { type Deadline, deskSeat } from "#schemas/work/obligation.ts";
import type { NominationStatus } from "../status.rules.ts";
import type { HolderContact, Trace } from "./trace.rules.ts";

type TraceDeps = WaitDeps & Pick<Deps, "stalls">;
type Wait = DossierWait<Nomination>;

/**
 * Works out where a nomination waits and why, from its records as they are now. Its reads run alongside those of
 * `pendingStatus`. Undefined for a draft or a closed nomination.
 */
export async function loadTrace(
  deps: TraceDeps,
  viewer: Viewer,
  nomination: Nomination,
  pendingStatus: Promise<NominationStatus>,
): Promise<Trace | undefined> {
  if (nomination.state === "draft" || nomination.state === "closed") return undefined;

  const now = deps.clock.now();
  const isDesk = findDeskSeat(viewer) !== undefined;
  // The counters tell whether another awardee blocks its decision.
  const counts = nomination.decisionId === undefined ? undefined : await deps.nominations.countOpen();
  const [status, loaded, desk, missedVote] = await Promise.all([
    pendingStatus,
    loadWait(deps, nomination, { counts, isDesk }, now),
    isDesk ? loadDeskRecords(deps, nomination, now) : undefined,
    loadMissedVote(deps, nomination),
  ]);
  if (!loaded) return undefined;

  const wait = { ...loaded, events: status.events, stall: findCurrentStall(desk?.stalls ?? [], nomination) };
  const stall = detectStall(wait, now);
  const judge = await loadJudge(deps, viewer);
  const isAdministrator = findViewerSeat(viewer, ["administrator"]) !== undefined;
  const returnTo = routes.nomination(nomination.id);
  const help = desk ? listHelpActions({ ...desk.options, isAdministrator, judge, returnTo, now, wait, stall }) : [];

  const { work } = wait;
  const isHolder = wait.eligible.some(({ id }) => id === viewer.person.id);
  const mayReview = work?.kind === "review" && isHolder;
  const session = findListingSession(wait, nomination);
  const remindedAt = findLastReminder(nomination, wait, status);
  return {
    work,
    people: listContacts(viewer, status, selectHolders(nomination, wait, status)),
    since: work?.since ?? nomination.since,
    deadline: findDeadline(nomination, work, session, now),
    remindedAt,
    mailAt: isHolder ? undefined : await findFirstMailTime(deps, nomination, { wait, status }, remindedAt),
    stall,
    session,
    missedVote,
    isOwnCase: isOwnDeskCase(nomination, judge),
    actions: mayReview ? offerReview(nomination, help) : help,
  };
}

/** Only the desk learns of reminders and of emails that did not arrive. */
async function loadWait(
  deps: TraceDeps,
  nomination: Nomination,
  { counts, isDesk }: { readonly counts: readonly OpenCount[] | undefined; readonly isDesk: boolean },
  now: Instant,
): Promise<Wait | undefined> {
  const pendingMails = isDesk ? deps.mailRecords.listLatestUndelivered(now) : undefined;
  const undelivered = pendingMails?.then((latest) => latest.undelivered);
  const [[wait], mails] = await Promise.all([
    loadWaits(deps, [nomination], { undelivered, withReminders: isDesk, counts }),
    pendingMails,
  ]);

  return wait && { ...wait, areMailsCut: mails?.isCut };
}

/** Loads the recorded stalls, and the facts that decide which remedies the desk is offered. */
async function loadDeskRecords(deps: TraceDeps, nomination: Nomination, now: Instant) {
  const [stalls, queueHead, approvals, deskIds] = await Promise.all([
    deps.stalls.findMany([nomination.id]),
    nomination.holder?.role === "cluster-voter" ? findQueueHead(deps, nomination) : undefined,
    deps.stalls.listAwaitedApprovals(),
    needsDeskToReassign(nomination) ? listHolderIds(deps.registry, deskSeat, toLocalDate(now)) : [],
  ]);

  return { stalls, options: { queueHead, approvals, hasDesk: deskIds.length > 0 } };
}

/** A vote may be under way without this nomination on its list. */
function findListingSession({ vote }: Wait, nomination: Nomination): SessionSummary | undefined {
  return vote?.session && isOnList(vote.session, nomination) ? vote.session : undefined;
}

/** A reminder to sign is recorded on the decision, and any other among the nomination's events. */
function findLastReminder(
  nomination: Nomination,
  { work, decision }: Wait,
  { events }: NominationStatus,
): Instant | undefined {
  if (work?.kind === "sign") return decision?.remindedAt;
  return events.findLast(({ kind, at }) => kind === "reminded" && at >= nomination.since)?.at;
}

/** A review names those who may do it, unless there are none. */
function selectHolders({ state }: Nomination, wait: Wait, status: NominationStatus): NominationStatus["holders"] {
  if (wait.work?.kind === "review" && wait.eligible.length > 0) return wait.eligible;
  return state === "returned" ? wait.holders : status.holders;
}

/** While a vote is in progress, its closing time replaces the stage's deadline. */
function findDeadline(
  nomination: Nomination,
  work: Work | undefined,
  session: SessionSummary | undefined,
  now: Instant,
): Deadline | undefined {
  const awaitsNextSession = work?.blockedBy === "session" && !session;
  if (work?.blockedBy === "hold" || awaitsNextSession) return undefined;

  const closesAt = session && findVoteClosing(nomination, [session], now);
  return closesAt === undefined ? work?.deadline : { due: closesAt };
}

/** Finds when the daily digest will tell the holders of this work. Undefined if a reminder already has. */
async function findFirstMailTime(
  deps: TraceDeps,
  { state, holder, since }: Nomination,
  { wait: { work, eligible }, status }: { readonly wait: Wait; readonly status: NominationStatus },
  remindedAt: Instant | undefined,
): Promise<Instant | undefined> {
  // The page that follows a submission may open before the workflow has opened the review.
  const isOpening = !work && state === "in-stage" && holder?.role === "reviewer";
  const askedAt = isOpening ? since : work && findAskedTime(work);
  if (askedAt === undefined) return undefined;
  if (remindedAt !== undefined && remindedAt >= askedAt) return undefined;

  return await findNextDigestTime(deps, isOpening ? status.holders : eligible, askedAt);
}

/** Undefined unless the holder learns of the work from the daily digest. */
function findAskedTime({ blockedBy, digest = "always", deadline, since }: Work): Instant | undefined {
  if (blockedBy || digest !== "always") return undefined;
  return deadline?.askedAt ?? since;
}

/** The button that opens the review replaces the link to the viewer's own tasks. */
function offerReview({ id }: Nomination, help: readonly HelpAction[]): HelpAction[] {
  const review: HelpAction = { name: "review", href: routes.openTask(), fields: { task: "dossier", subject: id } };
  return [review, ...help.filter(({ name }) => name !== "own")];
}

function listContacts(
  viewer: Viewer,
  { nomination, owner: { joining } }: NominationStatus,
  holders: NominationStatus["holders"],
): HolderContact[] {
  if (!canContactHolder(viewer, nomination)) return holders.map(({ name }) => ({ name }));

  const findJoiningPhone = (personId: string) => (joining?.personId === personId ? joining.phone : undefined);
  return holders.map(({ id, name, email, phone }) => ({ name, email, phone: phone ?? findJoiningPhone(id) }));
}
