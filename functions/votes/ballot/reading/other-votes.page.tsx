import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { ownBallotMessages } from "../../session/view/own-ballot.messages.ts";

// A ballot link may have been forwarded, so its page never links another ballot.

type Props = {
  readonly repeats?: readonly SessionSummary[];
  readonly otherVotes?: readonly SessionSummary[];
  readonly isInvitationSent?: boolean;
  readonly byDeputy?: boolean;
};

export function RepeatedVotes({ repeats = [], isInvitationSent = false, byDeputy = false }: Props) {
  const { repeat, others } = ownBallotMessages[usePageContext().language];
  if (repeats.length === 0) return null;

  return (
    <section class="card" aria-labelledby="repeated-votes">
      <h2 id="repeated-votes">{repeat.title}</h2>
      {isInvitationSent && <Notice kind="done" title={others.sent} />}
      <p>{byDeputy ? repeat.forDeputy : repeat.lead}</p>
      {repeats.map((vote) => (byDeputy ? <VoteFacts vote={vote} /> : <InvitationForm vote={vote} />))}
    </section>
  );
}

export function OtherVotes({ repeats = [], otherVotes = [], isInvitationSent = false }: Props) {
  const messages = ownBallotMessages[usePageContext().language].others;
  if (otherVotes.length === 0) return null;

  const confirmsSending = isInvitationSent && repeats.length === 0;
  return (
    <section aria-labelledby="other-votes">
      <h2 id="other-votes">{messages.title}</h2>
      {confirmsSending ? <Notice kind="done" title={messages.sent} /> : <p>{messages.lead}</p>}
      {otherVotes.map((vote) => (
        <InvitationForm vote={vote} />
      ))}
    </section>
  );
}

function InvitationForm({ vote }: { readonly vote: SessionSummary }) {
  const pageContext = usePageContext();
  const messages = ownBallotMessages[pageContext.language].others;
  return (
    <form method="post" action={pagePathname(pageContext)}>
      <CsrfField />
      <input type="hidden" name="session" value={vote.id} />
      <VoteFacts vote={vote} />
      <div class="acts">
        <Button kind="secondary" name="step" value="invitation">
          {messages.resend}
          <span class="hidden"> – {vote.title}</span>
        </Button>
        <a href={routes.session(vote.id)}>
          {messages.signedIn}
          <span class="hidden"> – {vote.title}</span>
        </a>
      </div>
    </form>
  );
}

function VoteFacts({ vote: { title, closesAt } }: { readonly vote: SessionSummary }) {
  const { language } = usePageContext();
  return (
    <>
      <h3>{title}</h3>
      <p>{ownBallotMessages[language].others.closes(formatDateTime(closesAt, language))}</p>
    </>
  );
}
