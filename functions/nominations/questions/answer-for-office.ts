import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { AnswerForOfficePage } from "./answer-for-office.page.tsx";
import { officeAnswerForm } from "./ask-forms.rules.ts";
import { officeMessages } from "./offices.messages.ts";
import { extractConsultations } from "./offices.rules.ts";
import { recordQuestionOrAnswer, buildAnswerMails } from "./record-question.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Lets an office outside the alliance read (GET) and answer (POST) a question through an emailed link. The first answer
 * wins.
 */
export async function answerForOffice(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest, "form" | "pageContext" | "method"> & { readonly token: string },
): Promise<Reply> {
  const { pageContext, method, token } = request;
  const resolved = await resolveLink(deps, token, "office");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { subjectId, occasion } = resolved.link;
  const [nomination, events] = await Promise.all([
    deps.nominations.find(subjectId),
    deps.nominations.listEvents(subjectId),
  ]);
  const consultation = extractConsultations(events, deps.clock.now()).find(({ number }) => number === occasion);
  if (!nomination || !consultation)
    throw new NotFound(`Office question ${occasion} of nomination ${subjectId} was not found`);
  if (!consultation.answer && nomination.state === "closed") return showDeadLink(deps, pageContext, "superseded");

  const unit = await deps.registry.findOrganisation(nomination.ownerId);
  const pageProps = { nomination, consultation, unit: unit?.name ?? "" };
  const definition = officeAnswerForm(pageContext.language);

  if (method === "POST" && consultation.answer) {
    const posted = definition.parse(request.form);
    // A repeat of the recorded answer is not late.
    const tooLate =
      posted.values?.verdict !== consultation.verdict || (posted.values?.what ?? "") !== consultation.answer.text;
    return htmlReply(pageContext, AnswerForOfficePage, {
      ...pageProps,
      form: definition.blank(),
      tooLate,
    });
  }

  return serveForm(request, {
    form: definition,
    render: (form) => AnswerForOfficePage({ ...pageProps, form }),
    save: async ({ verdict, what: answer = "", name, position }) => {
      const answerSummary = [officeMessages.vi.verdicts[verdict], answer].filter(Boolean).join(": ");
      await recordQuestionOrAnswer(
        deps,
        subjectId,
        [name, position, consultation.office].join(", "),
        { addressee: "office", answer, to: occasion, facts: { verdict } },
        buildAnswerMails(deps, answerSummary, "office"),
      );
      return pagePathname(pageContext);
    },
  });
}

export const handler = page({
  name: "answer-for-office",
  for: "link",
  run: inject(dependencies, answerForOffice),
});
