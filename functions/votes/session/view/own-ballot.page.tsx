import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { hasOwnBallot } from "../../ballot/own-ballot.rules.ts";
import { ownBallotMessages } from "./own-ballot.messages.ts";

type Props = {
  readonly session: Session;
  readonly isSent: boolean;
};

/** Offers a member of an open session a new ballot link, whether or not they have voted. */
export function OwnBallot({ session, isSent }: Props) {
  const { viewer } = usePageContext();
  if (!viewer || !hasOwnBallot(viewer, session)) return null;
  const sentTo = isSent ? viewer.person.email : undefined;
  return <OwnBallotForm sessionId={session.id} sentTo={sentTo} />;
}

type FormProps = {
  readonly sessionId: string;
  /** The address to which a link has just been sent. */
  readonly sentTo?: string | undefined;
};

/** Opens the viewer's ballot, or emails them a new link to it. */
function OwnBallotForm({ sessionId, sentTo }: FormProps) {
  const { language } = usePageContext();
  const messages = ownBallotMessages[language];
  const id = `own-ballot-${sessionId}`;
  return (
    <section class="card" aria-labelledby={id}>
      <h2 id={id}>{messages.title}</h2>
      {sentTo !== undefined && <Notice kind="done" title={messages.sent(sentTo)} />}
      <ConfirmStep action={routes.sessionBallot(sessionId)} submitLabel={messages.open}>
        <p>{messages.lead}</p>
      </ConfirmStep>
      <form method="post" action={routes.sessionLink(sessionId)}>
        <CsrfField />
        <Button kind="secondary">{messages.act}</Button>
        <p class="hint">{messages.actHint}</p>
      </form>
    </section>
  );
}
