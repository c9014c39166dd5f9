import { type CouncilRequest, extractRequests } from "#functions/nominations/questions/council-requests.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { linkTokenPlaceholder } from "#schemas/messaging/mail.ts";
import type { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadSeatedNoticeRecipients } from "../../session/seated-members.ts";
import { buildBallotLink } from "../ballot-link.ts";
import { requestAnsweredMail } from "./requests.mails.ts";

type NotifyDeps = Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry" | "sessions">;

export async function finishRequestAnswers(
  deps: NotifyDeps & Pick<Deps, "nominations">,
  nominationId: Id,
): Promise<void> {
  const requests = extractRequests(await deps.nominations.listEvents(nominationId));
  for (const request of requests) if (request.answer) await notifyCouncilOfAnswer(deps, nominationId, request);
}

/**
 * Emails a unit's answer to every member, while they can still vote. Idempotent. A council can have more members than a
 * transaction has items, so the emails are not saved with the answer. Deputies get no email.
 */
export async function notifyCouncilOfAnswer(
  deps: NotifyDeps,
  nominationId: Id,
  request: CouncilRequest,
): Promise<void> {
  const { clock, mailer, publicUrl, sessions } = deps;
  const session = await sessions.find(request.sessionId);
  const candidate = session?.candidates.find((one) => one.nominationId === nominationId);
  if (!candidate || session?.state !== "open" || session.closesAt <= clock.now()) return;
  const { members, successors } = await loadSeatedNoticeRecipients(deps, session);
  const url = publicUrl + routes.ballotRequests(linkTokenPlaceholder, nominationId);
  const sessionUrl = publicUrl + routes.session(session.id);
  await mailer.send(
    ...members.map((to) => ({
      ...requestAnsweredMail(session, candidate, request, { to, url }),
      link: buildBallotLink(session, to),
      keepsLinks: true as const,
    })),
    ...successors.map((to) => requestAnsweredMail(session, candidate, request, { to, url: sessionUrl })),
  );
}
