import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Session } from "#schemas/votes/session.ts";
import { buildSessionMail, deadlineRow, sessionFactsBlock } from "../session/session.mails.ts";
import { silenceMessages } from "./silence.messages.ts";
import type { Silence } from "./silence.rules.ts";

/**
 * Builds the warning to those who run a vote. Each gets one per round and kind of silence, and
 * another if the result is still at risk after an extension.
 */
export const buildSilenceMail = (
  session: Session,
  { id: personId, name, email }: Person,
  silence: Silence,
  url: string,
): Mail => {
  const { title, advice } = silenceMessages.vi[silence];
  const occasion = silence === "at-risk" ? `${silence}-${session.extensions?.length ?? 0}` : silence;
  return buildSessionMail(
    session,
    "vote-silent",
    `vote-silent-${session.id}-${session.round}-${occasion}-${personId}`,
    { personId, name, email },
    title(session.title),
    [
      paragraph(advice),
      sessionFactsBlock(session, [deadlineRow(session)]),
      { kind: "button", label: silenceMessages.vi.openSession, url },
    ],
  );
};
