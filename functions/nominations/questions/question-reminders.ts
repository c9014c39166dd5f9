import type { Deps } from "#functions/ports/deps.ts";
import { maxReminders, waitPolicies } from "#schemas/catalogue/reminder-policy.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { buildOfficeQuestionMail } from "./ask-office.ts";
import { type QuestionDeps, buildUnitQuestionMails } from "./ask-unit.ts";
import { findUnansweredQuestions } from "./offices.rules.ts";
import { questionAskedMail } from "./questions.mails.ts";

/**
 * Builds reminder emails for the questions asked during a stage that are still unanswered, once per `occasion` and
 * within the limit. An office's address is read from its link, the only place where it is stored.
 */
export async function buildQuestionReminders(
  deps: Omit<QuestionDeps, "mailer"> & Pick<Deps, "links">,
  nomination: Nomination,
  stage: StageRecord,
  occasion: string,
): Promise<Mail[]> {
  const { id } = nomination;
  const events = await deps.nominations.listEvents(id);
  const now = deps.clock.now();
  const unanswered = findUnansweredQuestions(events, stage, now);

  const countRemindersSince = (askedAt: Instant): number => {
    const days = events.flatMap(({ kind, at }) => (kind === "reminded" && at >= askedAt ? [toLocalDate(at)] : []));
    return new Set(days.filter((day) => day < toLocalDate(now))).size;
  };
  const offices = unanswered.offices.filter(
    ({ at }) => countRemindersSince(at) + waitPolicies.office.remindOn.length < maxReminders,
  );
  const questions = unanswered.questions.filter(({ at }) => countRemindersSince(at) < maxReminders);

  const links = offices.length === 0 ? [] : await deps.links.listUnrevoked(id, "office");
  // The link for the latest question opens all of them.
  const latest = questions.at(-1);
  const mails = await Promise.all([
    latest ? buildUnitQuestionMails(deps, nomination, { ...latest, again: occasion }, questionAskedMail) : [],
    ...offices.flatMap((consultation) =>
      links
        .filter((link) => link.occasion === consultation.number)
        .map((link) => buildOfficeQuestionMail(deps, nomination, link, { ...consultation, again: occasion })),
    ),
  ]);
  return mails.flat();
}
