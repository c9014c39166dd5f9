import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { NewLink } from "#schemas/auth/link.ts";
import { consultRules } from "#schemas/catalogue/consult-rules.ts";
import { waitPolicies } from "#schemas/catalogue/reminder-policy.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { addSeconds, endOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays, morningBeforeDue } from "#schemas/values/working-days.ts";
import { officeQuestionForm } from "./ask-forms.rules.ts";
import { AskOfficePage } from "./ask-office.page.tsx";
import { askUnit, type QuestionDeps, refuseLateQuestion } from "./ask-unit.ts";
import { type OfficeConsultation, extractConsultations, officeRecipientId } from "./offices.rules.ts";
import { type ReminderTag, officeAskedMail } from "./questions.mails.ts";
import { recordQuestionOrAnswer, type QuestionParticipant } from "./record-question.ts";

type OfficeQuestionDeps = QuestionDeps & Pick<Deps, "hasher">;
type QuestionRequest = Pick<PageRequest, "form" | "pageContext" | "method" | "query">;

/** Handles a reviewer's question to the nominating unit or, with `whom=office`, to an office outside the alliance. */
export function askUnitOrOffice(
  deps: OfficeQuestionDeps,
  request: QuestionRequest,
  ...args: [Nomination, QuestionParticipant, string]
): Promise<Reply> {
  const { method, form, query } = request;
  const isForOffice = (method === "GET" ? query : form).get("whom") === "office";
  return (isForOffice ? askOffice : askUnit)(deps, request, ...args);
}

/**
 * Asks an office without an account about the nominee, through an emailed link. The stage's deadline does not change.
 */
async function askOffice(
  deps: OfficeQuestionDeps,
  request: QuestionRequest,
  nomination: Nomination,
  speaker: QuestionParticipant,
  back: string,
): Promise<Reply> {
  const { pageContext, method, query } = request;
  const now = deps.clock.now();
  const pageProps = {
    nomination,
    back,
    done: query.has("said"),
    consulted: extractConsultations(await deps.nominations.listEvents(nomination.id), now),
  };
  const parties = method === "GET" ? [] : [speaker.person, ...(await loadUnitParties(deps, nomination))];
  return serveForm(request, {
    form: officeQuestionForm(pageContext.language, now, parties),
    defaults: {
      question: consultRules.question,
      until: toLocalDate(dueAfterWorkingDays(now, consultRules.workingDays)),
    },
    render: (form) => AskOfficePage({ ...pageProps, form }),
    save: async ({ office, email, question, until }, posted) => {
      const due = endOfDay(until);
      // Counting bounces into the hash lets the same question be sent again after a bounce.
      const bounceCount = pageProps.consulted.filter(({ unreached }) => unreached).length;
      const mailbox = deps.hasher(`${bounceCount} ${email}`).slice(0, 16);
      const { outcome } = await recordQuestionOrAnswer(
        deps,
        nomination.id,
        speaker,
        { addressee: "office", question, facts: { office, mailbox, due } },
        async (current, number, from) => {
          const { role, organisationId } = speaker.seat;
          const link: NewLink = {
            purpose: "office",
            subjectId: current.id,
            occasion: number,
            email,
            role,
            organisationId,
            personId: officeRecipientId(mailbox, number),
            expires: addSeconds(due, consultRules.graceDays * 86_400),
          };
          const consultation = { number, text: question, from, due, office };
          const mail = await buildOfficeQuestionMail(deps, current, link, consultation);
          const notBefore = morningBeforeDue(due, -waitPolicies.office.remindOn[0]);
          if (notBefore <= addSeconds(now, 86_400)) return [mail];
          const repeated = { ...consultation, again: "again" } as const;
          const reminder = await buildOfficeQuestionMail(deps, current, link, repeated);
          return [mail, { ...reminder, notBefore }];
        },
      );
      if (outcome === "over") return refuseLateQuestion(pageContext, posted, back);
      return `${pagePathname(pageContext)}?whom=office&said=asked`;
    },
  });
}

/** Builds the email, with its link, that asks or reminds an outside office. */
export async function buildOfficeQuestionMail(
  { registry, publicUrl }: Pick<Deps, "publicUrl" | "registry">,
  nomination: Nomination,
  link: NewLink,
  consultation: Pick<OfficeConsultation, "due" | "from" | "number" | "office" | "text"> & ReminderTag,
): Promise<Mail> {
  const [season, unit] = await Promise.all([
    registry.findSeason(nomination.seasonId),
    registry.findOrganisation(nomination.ownerId),
  ]);
  const { personId: id, email } = link;
  const facts = {
    nomination,
    publicUrl,
    isOffice: true,
    to: { id, name: consultation.office, email },
    season: { name: season?.name ?? nomination.seasonId },
  };
  const { purpose, subjectId, occasion, role, organisationId, expires } = link;
  return {
    ...officeAskedMail(facts, { ...consultation, unit: unit?.name ?? "" }),
    link: { purpose, subjectId, occasion, personId: id, email, role, organisationId, expires },
  };
}

/**
 * Loads the nominee, the unit and its representatives. They cannot be consulted as an office, because the dossier is
 * already their statement.
 */
async function loadUnitParties(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  { ownerId, nominee, head }: Nomination,
) {
  const ids = [...new Set([ownerId, nominee.organisationId])];
  const today = toLocalDate(clock.now());
  const [units, ...holders] = await Promise.all([
    registry.findOrganisations(ids),
    ...ids.map((id) => registry.listHoldersByOrganisation(id, today)),
  ]);
  const people = holders.flat().map(({ person }) => person);
  return [{ name: nominee.name }, ...units, ...people, ...(head ? [head] : [])];
}
