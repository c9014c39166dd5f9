import * as providers from "#functions/adapters/providers.ts";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { extractAnsweredObjections } from "#functions/nominations/dossier/objections.rules.ts";
import { refuseOwnCase } from "#functions/nominations/stages/refuse-own-case.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { objectionAnswerMessages } from "./answer.messages.ts";
import { AnswerObjectionsPage } from "./answer.page.tsx";
import { dropOutdatedTick, objectionAnswerForm, withObjectionTexts } from "./answer.rules.ts";
import { saveObjectionAnswer } from "./save-answer.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Handles the page on which the desk answers public objections to a nominee, one at a time or in bulk. */
export async function answerObjections(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, seat, method, params, form }: AuthorisedRequest<{ id: string }>,
): Promise<Reply> {
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const refusal = await refuseOwnCase(deps, { pageContext, viewer }, nomination);
  if (refusal) return refusal;
  const loadProps = async () => {
    const [objections, events] = await Promise.all([
      deps.nominations.listObjections(nomination.id),
      deps.nominations.listEvents(nomination.id),
    ]);
    const open = objections.filter(({ answeredAt }) => answeredAt === undefined);
    const blank = objectionAnswerForm(pageContext.language, open).blank();
    const answered = withObjectionTexts(extractAnsweredObjections(events), objections);
    return { nomination, open, answered, form: blank };
  };
  const props = await loadProps();
  if (method === "GET") return htmlReply(pageContext, AnswerObjectionsPage, props);

  const shown = Number(form.get("shown"));
  const definition = objectionAnswerForm(pageContext.language, props.open);
  const parsed = definition.parse(form);
  if (parsed.values) {
    const { finding, answer = objectionAnswerMessages.vi.vague, all = false } = parsed.values;
    const by = { person: viewer.person, seat };
    const range = { first: shown, last: all ? Number(form.get("lastShown")) : shown };
    if (await saveObjectionAnswer(deps, nomination.id, by, range, { finding, answer })) {
      await alignSignatureDeadline(deps, nomination.decisionId);
      const areAllAnswered = (await deps.nominations.listObjections(nomination.id)).every(
        ({ answeredAt }) => answeredAt,
      );
      // Only this page says what a founded objection calls for.
      const isAnyFounded = finding === "founded" || props.answered.some((one) => one.finding === "founded");
      const origin = areAllAnswered && !isAnyFounded ? findRemedyReturn(pageContext, "objectionsAnswered") : undefined;
      return seeOther(origin ?? pagePathname(pageContext));
    }
  } else if (props.open.some(({ number }) => number === shown)) {
    const refused = definition.parse(dropOutdatedTick(form, props.open));
    return htmlReply(pageContext, AnswerObjectionsPage, { ...props, form: refused }, 422);
  }
  // The text must not appear in the form, which is now for another objection.
  return htmlReply(pageContext, AnswerObjectionsPage, { ...(await loadProps()), late: parsed }, 409);
}

export const handler = page({
  name: "answer-objections",
  for: audiences.desk,
  run: inject(dependencies, answerObjections),
});
