import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { findFreezeSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { loadReadableNomination } from "../../nominations/find-nomination.ts";
import { extractAnsweredObjections } from "../../nominations/objections/objections.rules.ts";
import { AnswerObjectionsPage } from "./answer.page.tsx";
import { invalidAnswerFields, readObjectionAnswerForm } from "./answer.rules.ts";
import { objectionAnswerMessages } from "./answer.messages.ts";
import { saveObjectionAnswer } from "./save-answer.ts";

const dependencies = [
  providers.clock,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Handles the page on which the desk answers public objections to a nominee, one at a time or in
 * bulk.
 */
export const answerObjections =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({ pageContext, viewer, method, params, form }: SignedInRequest): Promise<Reply> => {
    const seat = findFreezeSeat(viewer);
    if (!seat) throw new Forbidden("Only the desk may answer objections");
    const nomination = await loadReadableNomination(deps)(viewer, params["id"]);
    const [objections, events] = await Promise.all([
      deps.nominations.listObjections(nomination.id),
      deps.nominations.listEvents(nomination.id),
    ]);
    const open = objections.filter(({ answeredAt }) => answeredAt === undefined);
    const pageProps = {
      pageContext,
      nomination,
      open,
      answered: extractAnsweredObjections(events),
    };
    if (method === "GET") return htmlReply(AnswerObjectionsPage(pageProps));
    const formInput = readObjectionAnswerForm(form);
    const errors = invalidAnswerFields(formInput);
    const { finding } = formInput;
    if (finding === undefined || errors.length > 0)
      return htmlReply(AnswerObjectionsPage({ ...pageProps, formInput, errors }), 422);
    await saveObjectionAnswer(deps)(
      nomination.id,
      { person: viewer.person, seat },
      Number(form.get("shown")),
      {
        all: formInput.all,
        finding,
        answer: formInput.answer === "" ? objectionAnswerMessages.vi.vague : formInput.answer,
      },
    );
    return seeOther(pagePathname(pageContext));
  };

export const handler = page({
  name: "answer-objections",
  for: "signed-in",
  run: inject(dependencies, answerObjections),
});
