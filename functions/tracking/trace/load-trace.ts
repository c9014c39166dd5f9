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
import { detectStall, findCurrentStall } from "#functions/work/stalls/stall.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import type { NominationStatus } from "../status.rules.ts";
import type { HolderContact, Trace } from "./trace.rules.ts";

/**
 * Works out where a nomination waits and why, from its records as they are now. Its reads run alongside those of
 * `pendingStatus`. Undefined for a draft or a closed nomination.
 */
export async function loadTrace(
  deps: WaitDeps & Pick<Deps, "stalls">,
  viewer: Viewer,
  nomination: Nomination,
  pendingStatus: Promise<NominationStatus>,
): Promise<Trace | undefined> {
  const { id, state, holder } = nomination;
  if (state === "draft" || state === "closed") return undefined;
  const now = deps.clock.now();
  const isDesk = findDeskSeat(viewer) !== undefined;
  // The counters tell whether another name blocks its decision.
  const counts = nomination.decisionId === undefined ? undefined : await deps.nominations.countOpen();
  const pendingMails = isDesk ? deps.mailRecords.listLatestUndelivered(now) : undefined;
  const [status, [loaded], mails, recorded, queueHead, missedVote, approvals, deskIds] = await Promise.all([
    pendingStatus,
    loadWaits(deps, [nomination], {
      undelivered: pendingMails?.then(({ undelivered }) => undelivered),
      withReminders: isDesk,
      counts,
    }),
    pendingMails,
    isDesk ? deps.stalls.findMany([id]) : [],
    isDesk && holder?.role === "cluster-voter" ? findQueueHead(deps, nomination) : undefined,
    loadMissedVote(deps, nomination),
    isDesk ? deps.stalls.listAwaitedApprovals() : [],
    isDesk && needsDeskToReassign(nomination) ? listHolderIds(deps.registry, deskSeat, toLocalDate(now)) : [],
  ]);
  if (!loaded) return undefined;
  const wait = {
    ...loaded,
    events: status.events,
    areMailsCut: mails?.isCut,
    stall: findCurrentStall(recorded, nomination),
  };
  const { work, vote, decision } = wait;
  const stall = detectStall(wait, now);
  const isAdministrator = findViewerSeat(viewer, ["administrator"]) !== undefined;
  const returnTo = routes.nomination(id);
  const judge = await loadJudge(deps, viewer);
  const context = { isAdministrator, judge, approvals, hasDesk: deskIds.length > 0, returnTo, now };
  const help = isDesk ? listHelpActions({ ...context, wait, stall, queueHead }) : [];
  const isHolder = wait.eligible.some((person) => person.id === viewer.person.id);
  const mayReview = work?.kind === "review" && isHolder;
  const review = {
    name: "review",
    href: routes.openTask(),
    fields: { task: "dossier", subject: id },
  } as const;
  const session = vote?.session && isOnList(vote.session, nomination) ? vote.session : undefined;
  const closesAt = session && findVoteClosing(nomination, [session], now);
  const deadline = closesAt === undefined ? work?.deadline : { due: closesAt };
  const remindedAt =
    work?.kind === "sign"
      ? decision?.remindedAt
      : status.events.findLast(({ kind, at }) => kind === "reminded" && at >= nomination.since)?.at;
  // The page that follows a submission may open before the workflow has opened the review.
  const isOpening = !work && state === "in-stage" && holder?.role === "reviewer";
  const askedAt = isOpening ? nomination.since : work && findAskedTime(work);
  const holders = state === "returned" ? wait.holders : status.holders;
  return {
    work,
    people: listContacts(viewer, status, work?.kind === "review" && wait.eligible[0] ? wait.eligible : holders),
    since: work?.since ?? nomination.since,
    deadline: work?.blockedBy === "hold" || (work?.blockedBy === "session" && !session) ? undefined : deadline,
    remindedAt,
    mailAt:
      askedAt === undefined || isHolder || (remindedAt ?? "") >= askedAt
        ? undefined
        : await findNextDigestTime(deps, isOpening ? status.holders : wait.eligible, askedAt),
    stall,
    session,
    missedVote,
    isOwnCase: isOwnDeskCase(nomination, judge),
    actions: mayReview ? [review, ...help.filter(({ name }) => name !== "own")] : help,
  };
}

/** Undefined unless the holder learns of the work from the daily digest. */
const findAskedTime = ({ blockedBy, digest = "always", deadline, since }: Work): Instant | undefined =>
  blockedBy || digest !== "always" ? undefined : (deadline?.askedAt ?? since);

function listContacts(
  viewer: Viewer,
  { nomination, owner: { joining } }: NominationStatus,
  holders: NominationStatus["holders"],
): HolderContact[] {
  const isEntitled = canContactHolder(viewer, nomination);
  return holders.map(({ id, name, email, phone }) =>
    isEntitled ? { name, email, phone: phone ?? (joining?.personId === id ? joining.phone : undefined) } : { name },
  );
}
