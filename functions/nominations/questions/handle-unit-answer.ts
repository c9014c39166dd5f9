import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { PageRequest } from "../../platform/page.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { extractQuestions, type QuestionAddressee } from "./questions.rules.ts";
import { AnswerQuestionsPage } from "./answer.page.tsx";
import type { QuestionDeps } from "./ask-unit.ts";
import { questionAnsweredMail } from "./questions.mails.ts";
import {
  recordQuestionOrAnswer,
  type QuestionParticipant,
  type QuestionMailBuilder,
} from "./record-question.ts";
import { answerFieldName, unitAnswerForm } from "./ask-forms.rules.ts";

/**
 * Shows an officer the questions about the unit's nomination (GET) and records an answer (POST).
 * Only the first answer to a question counts.
 */
export async function handleUnitAnswer(
  deps: QuestionDeps,
  {
    pageContext,
    method,
    form,
    query,
  }: Pick<PageRequest, "form" | "pageContext" | "method" | "query">,
  nomination: Nomination,
  speaker: QuestionParticipant,
): Promise<Reply> {
  const questions = extractQuestions(await deps.nominations.listEvents(nomination.id));
  const pageProps = { nomination, questions, done: query.has("said") };
  if (method === "GET") return htmlReply(pageContext, AnswerQuestionsPage, pageProps);
  const to = Number(form.get("to"));
  const posted = unitAnswerForm(pageContext.language, to).parse(form);
  const answer = posted.values?.[answerFieldName(to)];
  if (answer === undefined)
    return htmlReply(
      pageContext,
      AnswerQuestionsPage,
      { ...pageProps, refused: { to, form: posted } },
      422,
    );
  const { outcome } = await recordQuestionOrAnswer(
    deps,
    nomination.id,
    speaker,
    { answer, to },
    buildAnswerMails(deps, answer),
  );
  if (outcome !== "said") {
    const current = extractQuestions(await deps.nominations.listEvents(nomination.id));
    if (current.find(({ number }) => number === to)?.answer?.text !== answer)
      return htmlReply(
        pageContext,
        AnswerQuestionsPage,
        { ...pageProps, questions: current, tooLate: true },
        409,
      );
  }
  return seeOther(`${pagePathname(pageContext)}?said=answered`);
}

/** Returns a builder for the email that sends an answer to the person who asked the question. */
export const buildAnswerMails =
  (
    deps: QuestionDeps,
    answer: string,
    addressee: QuestionAddressee = "question",
  ): QuestionMailBuilder =>
  async (nomination, number, from, question) => {
    const asker = question?.actor.kind === "person" ? question.actor.personId : "";
    const [person, season] = await Promise.all([
      deps.registry.findPerson(asker),
      deps.registry.findSeason(nomination.seasonId),
    ]);
    if (!person || !question) return [];
    const facts = {
      nomination,
      to: person,
      publicUrl: deps.publicUrl,
      season: { name: season?.name ?? nomination.seasonId },
    };
    return [
      questionAnsweredMail(facts, {
        whom: addressee,
        number,
        question: question.text,
        answer,
        from,
      }),
    ];
  };
