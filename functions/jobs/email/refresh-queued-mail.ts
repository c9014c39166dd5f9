import { refreshOfficerInvitation } from "#functions/campaigns/officer-invitations.ts";
import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { buildUnitQuestionMails } from "#functions/nominations/questions/ask-unit.ts";
import { extractRequests } from "#functions/nominations/questions/council-requests.rules.ts";
import { loadReviewingSeats, loadPendingWork } from "#functions/nominations/stages/pending-work.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { refreshAnnouncement } from "#functions/seasons/announce-season.ts";
import { requestMail, requestReminderMail } from "#functions/votes/ballot/requests/requests.mails.ts";
import { holdsSeat } from "#functions/who-may-act/holds-seat.ts";
import { hasLastDayMoved } from "#functions/work/digest/outdated-news.ts";
import { loadWorkOfLink } from "#functions/work/records/load-linked-work.ts";
import type { WorkDeps } from "#functions/work/records/work-deps.ts";
import type { NewLink } from "#schemas/auth/link.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dropOutdatedCouncilNotes } from "./drop-council-notes.ts";

type RefreshDeps = WorkDeps & Pick<Deps, "ownAlliance" | "publicUrl">;

/**
 * Rechecks a delayed email before sending. Returns it, or undefined if its request has been completed, cancelled or
 * reassigned.
 */
export async function refreshQueuedMail(
  deps: RefreshDeps,
  mail: Mail,
  queuedAt = deps.clock.now(),
): Promise<Mail | undefined> {
  const current = await refreshByKind(deps, mail, queuedAt);
  return current && dropOutdatedCouncilNotes(deps, current);
}

async function refreshByKind(deps: RefreshDeps, mail: Mail, queuedAt: Instant): Promise<Mail | undefined> {
  const { kind, link, lastDay } = mail;
  if (kind === "season-opened" && lastDay) return refreshAnnouncement(deps, mail, lastDay.seasonId);
  if (mail.campaignYearId !== undefined) return refreshOfficerInvitation(deps, mail);
  if (!link) return (await isNoticeOutdated(deps, mail, queuedAt)) ? undefined : mail;
  // A member must learn of an opinion in their name, even after the vote.
  if (kind === "opinion-entered") return mail;
  if (kind === "council-asked") return refreshRequestMail(deps, mail, link);
  if (link.purpose === "report" || link.purpose === "office")
    return (await isLinkActionPending(deps, link)) ? mail : undefined;
  const today = toLocalDate(deps.clock.now());
  const isSeated = await holdsSeat(deps, link.deputyFor ?? link.personId, link, today);
  return isSeated && (await isLinkActionPending(deps, link)) ? mail : undefined;
}

async function isNoticeOutdated(deps: WorkDeps, { kind, about, lastDay }: Mail, queuedAt: Instant): Promise<boolean> {
  // A notice of a missed deadline has a last day too, and must leave after it.
  if (kind === "season-changed" && lastDay && lastDay.closes < toLocalDate(deps.clock.now())) return true;
  if (lastDay) return hasLastDayMoved(deps, lastDay);
  if (!["frozen", "no-place", "place-added", "reminder", "returned", "unfrozen"].includes(kind)) return false;
  // These may also be about a meeting, a decision or several dossiers.
  const nomination = await deps.nominations.find(about[0] ?? "");
  if (!nomination) return false;
  if (kind === "frozen") return !isFrozen(nomination);
  if (kind === "unfrozen") return isFrozen(nomination) || nomination.state === "closed";
  if (kind === "no-place") return !lacksPlace(nomination);

  // The other kinds ask for work.
  if (lacksPlace(nomination)) return true;
  return kind === "reminder" ? nomination.since > queuedAt : nomination.state !== "returned";
}

/** A request can still be answered after its vote, but the email names the vote's deadline. */
async function refreshRequestMail(
  deps: RefreshDeps,
  mail: Mail,
  { subjectId, occasion }: NewLink,
): Promise<Mail | undefined> {
  const open = extractRequests(await deps.nominations.listEvents(subjectId)).filter(({ answer }) => !answer);
  const request = open.find(({ number }) => number === occasion) ?? open.at(-1);
  if (!request) return undefined;
  const [session, nomination] = await Promise.all([
    deps.sessions.findHead(request.sessionId),
    deps.nominations.find(subjectId),
  ]);
  if (session?.state !== "open" || !nomination || nomination.state === "closed") return undefined;
  const current = { ...request, due: session.closesAt };
  const mails = await (mail.notBefore === undefined
    ? buildUnitQuestionMails(deps, nomination, current, requestMail)
    : buildUnitQuestionMails(deps, nomination, { ...current, remindAt: mail.notBefore }, requestReminderMail));
  const own = mails.find(({ to }) => to.personId === mail.to.personId);
  return own && { ...own, id: mail.id };
}

/** Returns whether the action that a link permits is still outstanding. */
async function isLinkActionPending(deps: WorkDeps, link: NewLink): Promise<boolean> {
  const { purpose, subjectId, occasion } = link;
  if (purpose === "review") {
    const { reviews } = await loadPendingWork(deps, await loadReviewingSeats(deps, subjectId));
    return reviews.length > 0;
  }
  if (purpose === "sign") return (await deps.decisions.find(subjectId))?.state === "waiting";
  if (purpose === "unit") {
    const joining = (await deps.registry.findOrganisation(subjectId))?.joining;
    return joining?.answer === undefined && joining?.version === occasion;
  }
  return (await loadWorkOfLink(deps, link)).length > 0;
}
