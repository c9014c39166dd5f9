import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SilentVote } from "#schemas/runtime/operation.ts";
import { silenceMessages } from "./silence.messages.ts";
import { type Silence, silenceOf } from "./silence.rules.ts";

type NoticeProps = {
  readonly silence: Silence;
  readonly title: string;
  /** Omitted on the session's own page. */
  readonly sessionId?: string;
};

export const SilentVoteNotice = ({ silence, title, sessionId }: NoticeProps) => {
  const { language } = usePageContext();
  const messages = silenceMessages[language];
  return (
    <Notice kind="warning" title={messages[silence].title(title)}>
      <p>{messages[silence].advice}</p>
      {sessionId !== undefined && (
        <p class="action">
          <a href={routes.session(sessionId)}>{messages.openSession}</a>
        </p>
      )}
    </Notice>
  );
};

type ListProps = { readonly votes: readonly SilentVote[] };

export const SilentVoteNotices = ({ votes }: ListProps) => (
  <>
    {votes.map((vote) => (
      <SilentVoteNotice silence={silenceOf(vote)} title={vote.title} sessionId={vote.sessionId} />
    ))}
  </>
);
