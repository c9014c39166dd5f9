import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { type PageContext, pagePathname } from "#functions/platform/pure/page-context.ts";
import { findPaperWriterSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { type PersonRole, type Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { NominationMailContext } from "../dossier/nomination.mails.ts";
import { buildMailsForHolders, buildMailsForWriter } from "../dossier/recipients.ts";
import { unitQuestionForm } from "./ask-forms.rules.ts";
import { AskUnitPage } from "./ask.page.tsx";
import { questionAskedMail } from "./questions.mails.ts";
import { questionMessages } from "./questions.messages.ts";
import { extractQuestions } from "./questions.rules.ts";
import { recordQuestionOrAnswer, type QuestionParticipant } from "./record-question.ts";

export type QuestionDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

const linkLifetimeSeconds = 60 * 86_400;

/**
 * Handles a reviewer's question to the nominating unit and emails each officer a link. The stage's deadline does not
 * change.
 */
export async function askUnit(
  deps: QuestionDeps,
  request: Pick<PageRequest, "form" | "pageContext" | "method" | "query">,
  nomination: Nomination,
  speaker: QuestionParticipant,
  back: string,
): Promise<Reply> {
  const { pageContext, query } = request;
  const [events, unit] = await Promise.all([
    deps.nominations.listEvents(nomination.id),
    deps.registry.findOrganisation(nomination.ownerId),
  ]);
  const pageProps = {
    nomination,
    back,
    unit: unit?.name ?? "",
    questions: extractQuestions(events),
    notice: (["asked", "nobody"] as const).find((notice) => notice === query.get("said")),
  };
  return serveForm(request, {
    form: unitQuestionForm(pageContext.language),
    render: (state) => AskUnitPage({ ...pageProps, form: state }),
    save: async ({ question }, posted) => {
      const { outcome, mailCount } = await recordQuestionOrAnswer(
        deps,
        nomination.id,
        speaker,
        { question },
        (current, number, from) =>
          buildUnitQuestionMails(deps, current, { number, text: question, from }, questionAskedMail),
      );
      if (outcome === "over") return refuseLateQuestion(pageContext, posted, back);
      return `${pagePathname(pageContext)}?said=${outcome === "said" && mailCount === 0 ? "nobody" : "asked"}`;
    },
  });
}

export function refuseLateQuestion(pageContext: PageContext, form: FormState, href: string): Promise<Reply> {
  const { over: lead, back: label } = questionMessages[pageContext.language];
  return htmlReply(pageContext, UnsavedInputPage, { form, lead, back: { href, label } }, 409);
}

/** Builds the emails, each with its own link, that ask or remind the unit's officers and a paper dossier's writer. */
export async function buildUnitQuestionMails<Question extends { readonly number: number }>(
  deps: Pick<Deps, "clock" | "publicUrl" | "registry">,
  nomination: Nomination,
  question: Question,
  buildMail: (facts: NominationMailContext, question: Question, link: string) => Mail,
): Promise<Mail[]> {
  const expires = addSeconds(deps.clock.now(), linkLifetimeSeconds);
  const buildFor =
    ({ role, organisationId }: Seat) =>
    (facts: NominationMailContext): Mail => ({
      ...buildMail(facts, question, `${deps.publicUrl}${routes.questionLink(linkTokenPlaceholder)}`),
      link: {
        purpose: "question",
        subjectId: nomination.id,
        occasion: question.number,
        expires,
        role,
        organisationId,
        personId: facts.to.id,
        email: facts.to.email,
      },
    });
  const seat = { role: "officer", organisationId: nomination.ownerId } as const;
  const officers = await buildMailsForHolders(deps, seat, nomination, buildFor(seat));
  const writerSeat = await loadPaperWriterSeat(deps, nomination);
  if (!writerSeat || officers.some(({ to }) => to.personId === writerSeat.personId)) return officers;
  return [...officers, ...(await buildMailsForWriter(deps, nomination, buildFor(writerSeat)))];
}

async function loadPaperWriterSeat(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  nomination: Nomination,
): Promise<PersonRole | undefined> {
  if (!nomination.writing || !isPaperDossier(nomination)) return undefined;
  const { personId } = nomination.writing;
  const [person, seats] = await Promise.all([
    registry.findPerson(personId),
    registry.listSeatsByPerson(personId, toLocalDate(clock.now())),
  ]);
  return person && findPaperWriterSeat({ person, seats }, nomination);
}
