import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { buildUnitQuestionMails, type QuestionDeps } from "#functions/nominations/questions/ask-unit.ts";
import { requestMessages } from "#functions/nominations/questions/council-requests.messages.ts";
import {
  anonymousMember,
  buildRequestFacts,
  extractRequests,
} from "#functions/nominations/questions/council-requests.rules.ts";
import { recordQuestionOrAnswer } from "#functions/nominations/questions/record-question.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { frameable, isFramedRequest } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { resolveBallotLink } from "../ballot-link.ts";
import { requestMail, requestReminderMail } from "./requests.mails.ts";
import { RequestsPage } from "./requests.page.tsx";
import { findReminderTime, findRequestObstacle, requestForm } from "./requests.rules.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/**
 * Shows a council member the requests about a nominee, and sends another to the unit. The page is the same before and
 * after voting, and nothing about the member is passed on.
 */
export async function askByBallot(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest<{ id: string }>, "form" | "method" | "pageContext" | "params" | "query"> & {
    readonly token: string;
  },
): Promise<Reply> {
  const { params, query, token } = request;
  const resolved = await resolveBallotLink(deps, request);
  const { pageContext } = resolved;
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { session } = resolved;
  const candidate = session.candidates.find(({ nominationId }) => nominationId === params.id);
  if (!candidate || session.body !== "council")
    throw new NotFound(`Session ${session.id} takes no requests about this nominee`);

  const id = candidate.nominationId;
  const path = routes.ballotRequests(token, id);
  const isFramed = isFramedRequest(request);
  const obstacle = findRequestObstacle(resolved, id, deps.clock.now());
  const pageProps = {
    candidate,
    obstacle,
    isFramed,
    action: isFramed ? `${path}?framed` : path,
    ballotUrl: routes.ballot(token),
    fileUrl: (file: string) => routes.ballotNominationFile(token, id, file),
    requests: extractRequests(await deps.nominations.listEvents(id), session.id),
    isSent: query.has("said"),
  };

  const definition = requestForm(pageContext.language);
  if (obstacle && request.method === "POST") {
    const form = { ...definition.parse(request.form), errors: [] };
    return htmlReply(pageContext, RequestsPage, { ...pageProps, form }, 409);
  }

  return serveForm(
    { ...request, pageContext },
    {
      form: definition,
      render: (form) => RequestsPage({ ...pageProps, form }),
      save: async ({ request: text }) => {
        const { outcome } = await recordRequest(deps, session, id, text);
        const { refusals } = requestMessages[pageContext.language];
        if (outcome === "full") return { errors: { request: refusals.full }, status: 409 };
        if (outcome === "over") return { errors: { request: refusals.closed }, status: 409 };
        return `${path}?${isFramed ? "framed&" : ""}said=asked`;
      },
    },
  );
}

/** A request is anonymous, so this function is not told who asks. */
function recordRequest(
  deps: QuestionDeps,
  { id: sessionId, closesAt: due }: Pick<Session, "closesAt" | "id">,
  nominationId: Id,
  text: string,
) {
  const entry = { question: text, facts: buildRequestFacts(sessionId, due) };
  return recordQuestionOrAnswer(deps, nominationId, anonymousMember, entry, async (nomination, number) => {
    const request = { number, text, due };
    const remindAt = findReminderTime(due, deps.clock.now());
    const mails = await Promise.all([
      buildUnitQuestionMails(deps, nomination, request, requestMail),
      remindAt === undefined
        ? []
        : buildUnitQuestionMails(deps, nomination, { ...request, remindAt }, requestReminderMail),
    ]);
    return mails.flat();
  });
}

export const handler = page({
  name: "ask-by-ballot",
  for: "link",
  run: frameable(inject(dependencies, askByBallot)),
});
