import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import type { ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Link } from "#schemas/auth/link.ts";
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

type OfficeDeps = DepsFrom<typeof dependencies>;
type OfficeAnswer = ValuesOf<typeof officeAnswerForm>;

/** The question that an office's link was emailed about, and its nomination. */
type OfficeQuestion = Awaited<ReturnType<typeof loadOfficeQuestion>>;

/**
 * Lets an office outside the alliance read (GET) and answer (POST) a question through an emailed link. The first answer
 * wins.
 */
export async function answerForOffice(
  deps: OfficeDeps,
  request: Pick<PageRequest, "form" | "pageContext" | "method"> & { readonly token: string },
): Promise<Reply> {
  const { pageContext, method, token } = request;
  const resolved = await resolveLink(deps, token, "office");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const question = await loadOfficeQuestion(deps, resolved.link);
  const { nomination, consultation } = question;
  if (!consultation.answer && nomination.state === "closed") return showDeadLink(deps, pageContext, "superseded");

  const unit = await deps.registry.findOrganisation(nomination.ownerId);
  const pageProps = { nomination, consultation, unit: unit?.name ?? "" };
  const definition = officeAnswerForm(pageContext.language);

  if (method === "POST" && consultation.answer) {
    const tooLate = !repeatsAnswer(definition.parse(request.form).values, question);
    return htmlReply(
      pageContext,
      AnswerForOfficePage,
      { ...pageProps, form: definition.blank(), tooLate },
      tooLate ? 409 : 200,
    );
  }

  return serveForm(request, {
    form: definition,
    render: (form) => AnswerForOfficePage({ ...pageProps, form }),
    save: async (values, form) => {
      await recordAnswer(deps, question, values);

      // Another answer may have come first.
      const path = pagePathname(pageContext);
      return repeatsAnswer(values, await loadOfficeQuestion(deps, resolved.link))
        ? path
        : notRecorded(pageContext, path, { form });
    },
  });
}

async function loadOfficeQuestion(
  { clock, nominations }: OfficeDeps,
  { subjectId, occasion }: Pick<Link, "occasion" | "subjectId">,
) {
  const [nomination, events] = await Promise.all([nominations.find(subjectId), nominations.listEvents(subjectId)]);
  const consultation = extractConsultations(events, clock.now()).find(({ number }) => number === occasion);
  if (!nomination || !consultation)
    throw new NotFound(`Office question ${occasion} of nomination ${subjectId} was not found`);
  return { nomination, consultation };
}

function repeatsAnswer(posted: OfficeAnswer | undefined, { consultation }: OfficeQuestion): boolean {
  return posted?.verdict === consultation.verdict && (posted?.what ?? "") === consultation.answer?.text;
}

async function recordAnswer(
  deps: OfficeDeps,
  { nomination, consultation }: OfficeQuestion,
  { verdict, what: answer = "", name, position }: OfficeAnswer,
): Promise<void> {
  const author = [name, position, consultation.office].join(", ");
  const summary = [officeMessages.vi.verdicts[verdict], answer].filter(Boolean).join(": ");
  await recordQuestionOrAnswer(
    deps,
    nomination.id,
    author,
    { addressee: "office", answer, to: consultation.number, facts: { verdict } },
    buildAnswerMails(deps, summary, "office"),
  );
}

export const handler = page({
  name: "answer-for-office",
  for: "link",
  run: inject(dependencies, answerForOffice),
});
