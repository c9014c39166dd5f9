import { findLastDay } from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { listMissingDocuments } from "#functions/nominations/dossier/checklist.rules.ts";
import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { loadSubmitAttemptStatus } from "#functions/nominations/eligibility/submit-obstacles.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { judgeListSubmitAttempt } from "#functions/nominations/people-list/people-list.rules.ts";
import {
  loadListJob,
  loadListMembers,
  type PeopleListDeps,
  processPeopleList,
} from "#functions/nominations/people-list/process-people-list.ts";
import { type Stop, stoppedAttemptMail } from "#functions/nominations/submit/stopped-attempt.mails.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { graceEndsAt } from "#functions/nominations/submit/timely-attempt.rules.ts";
import { buildStop } from "#functions/nominations/submit/waiting-attempt.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import type { SweepSteps } from "./sweep-steps.ts";

/** Carries out the submit attempts whose scans have ended, and finishes the lists that were begun. */
export async function submitWaiting(
  sweepDeps: Omit<PeopleListDeps, "uploadInbox">,
  { attempt, attemptEach, isOutOfTime }: SweepSteps,
): Promise<void> {
  const deps = { ...sweepDeps, uploadInbox: undefined };
  const waiting = await deps.nominations.listWaitingSubmitAttempts();
  const { lists = [], dossiers = [] } = Object.groupBy(waiting, ({ id }) =>
    parseIdKind(id) === "people-list" ? "lists" : "dossiers",
  );
  await attemptEach("Submit waiting dossier", dossiers, ({ id }) => followDossier(deps, id));
  for (const { id } of lists)
    if (!isOutOfTime()) await attempt("Submit waiting list", () => followList(deps, id, isOutOfTime), id);
}

async function followDossier(deps: PeopleListDeps, id: Id): Promise<void> {
  const nomination = await deps.nominations.find(id);
  if (!nomination?.press || nomination.state === "closed") return;
  const { press, version: seenVersion } = nomination;
  const { next, faultyPapers = [] } = (await loadSubmitAttemptStatus(deps, nomination)) ?? {};
  if (next === undefined || next === "wait") return;
  let papers = faultyPapers;
  if (next === "submit") {
    const result = await submitDossier(deps, { nominationId: id, seat: press.seat, seenVersion });
    if (result.outcome !== "refused") return;
    papers = result.gaps.flatMap((gap) => (gap.kind === "slot" ? [gap.slot] : []));
  }
  const mails = await buildStopMails(deps, nomination, { press, cause: next === "submit" ? "obstacle" : next, papers });
  const stop = buildStop(nomination, press, { kind: "system" }, deps.clock.now());
  await saveEdit(deps, { before: nomination, ...stop, mails });
  await deps.mailer.sendQueued(...mails);
}

async function followList(deps: PeopleListDeps, id: Id, isOutOfTime: () => boolean): Promise<void> {
  const stored = await deps.peopleLists.find(id);
  if (!stored) throw new NotFound(`People list ${id} was not found`);
  const { press } = stored;
  if (!press) return;

  const job = { ...(await loadListJob(deps, stored)), seat: press.seat };
  let list = stored;
  if (list.state === "drafted") {
    const now = deps.clock.now();
    const status = judgeListSubmitAttempt(list, job.files, now);
    if (status && now > status.graceEndsAt) await deps.peopleLists.save({ ...list, press: undefined });
    if (status?.next === undefined || status.next === "wait") return;
    const missing = listMissingDocuments(job.papers);
    const next = status.next === "submit" && missing.length > 0 ? "obstacle" : status.next;
    const papers = next === "obstacle" ? missing : status.faultyPapers;
    if (next !== "submit") {
      const [first] = await loadListMembers(deps, job);
      const mails = first ? await buildStopMails(deps, first, { press, cause: next, papers, listId: id }) : [];
      await deps.peopleLists.save({ ...list, press: { ...press, stoppedAt: now } }, [], mails);
      await deps.mailer.sendQueued(...mails);
      return;
    }
    list = await deps.peopleLists.save({ ...list, state: "submitted", done: 0 });
  }

  await processPeopleList(deps, { ...job, list }, isOutOfTime);
}

async function buildStopMails(
  deps: PeopleListDeps,
  nomination: Nomination,
  stop: Omit<Stop, "graceEndsAt">,
): Promise<Mail[]> {
  const end = graceEndsAt(deps.clock.now());
  const season = await deps.registry.findSeason(nomination.seasonId);
  const needsGrace =
    nomination.state !== "returned" &&
    season !== undefined &&
    findLastDay(season, nomination.award, nomination.writing !== undefined) < toLocalDate(end);
  return buildMailsForOfficers(deps, nomination, (context) =>
    stoppedAttemptMail(context, { ...stop, graceEndsAt: needsGrace ? end : undefined }),
  );
}
