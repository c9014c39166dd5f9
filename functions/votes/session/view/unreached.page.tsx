import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { UnreachedRecipient } from "#functions/platform/mails/unreached.rules.ts";
import { unsentMessages } from "#functions/platform/mails/unsent.messages.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { sessionMessages } from "../sessions.messages.ts";

type Props = {
  readonly session: Pick<Session, "id" | "state">;
  readonly unreached: readonly UnreachedRecipient[] | undefined;
};

/** Renders a warning for each reason why a session's emails did not arrive, with what the organiser can do about it. */
export function UndeliveredMailNotices({ session: { id, state }, unreached = [] }: Props) {
  const { language, viewer } = usePageContext();
  const messages = sessionMessages[language].show.unreached;
  const advice = {
    ...unsentMessages[language],
    bounced: messages[state === "open" || state === "tied" ? state : "over"],
  };

  return (
    <>
      {[...Map.groupBy(unreached, ({ mail }) => mail)].map(([mail, people]) => (
        <Notice kind="warning" title={messages.title(people.map(({ name }) => name).join(", "))}>
          <p>
            {advice[mail]} {state === "open" && messages.extension}
          </p>
          <div class="acts">
            {state === "open" && (
              <ButtonLink href={routes.sessionRemind(id)} kind="secondary">
                {messages.again}
              </ButtonLink>
            )}
            {mail === "bounced" && findDeskSeat(viewer) && <a href={routes.registry()}>{messages.registry}</a>}
          </div>
        </Notice>
      ))}
    </>
  );
}
