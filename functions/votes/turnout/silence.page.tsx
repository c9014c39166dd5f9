import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SilentVote } from "#schemas/runtime/operation.ts";
import { silenceMessages } from "./silence.messages.ts";
import { adviseOnSilence, type Silence, silenceOf, type SilenceReader } from "./silence.rules.ts";

type NoticeProps = {
  readonly silence: Silence;
  readonly title: string;
  readonly reader: SilenceReader;
  /** Omitted on the session's own page. */
  readonly sessionId?: string;
};

export function SilentVoteNotice({ silence, title, reader, sessionId }: NoticeProps) {
  const { language } = usePageContext();
  const messages = silenceMessages[language];
  return (
    <Notice kind="warning" title={messages[silence].title(title)}>
      <p>{adviseOnSilence(silence, reader, language)}</p>
      {sessionId !== undefined && (
        <p class="action">
          <a href={routes.session(sessionId)}>{messages.openSession}</a>
        </p>
      )}
    </Notice>
  );
}

export type ListedSilentVote = SilentVote & { readonly mayManage?: boolean };

type ListProps = { readonly votes: readonly ListedSilentVote[] };

export const SilentVoteNotices = ({ votes }: ListProps) => (
  <>
    {votes.map((vote) => (
      <SilentVoteNotice
        silence={silenceOf(vote)}
        title={vote.title}
        reader={{
          body: vote.chair?.role === "council-chair" ? "council" : "cluster",
          mayManage: vote.mayManage ?? true,
        }}
        sessionId={vote.sessionId}
      />
    ))}
  </>
);
