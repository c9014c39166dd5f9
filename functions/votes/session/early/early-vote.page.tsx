import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { EarlyVote } from "#schemas/votes/early-vote.ts";
import { describeEarlyVote, earlyVoteMessages } from "./early-vote.messages.ts";

type EarlyVoteProps = {
  readonly early: EarlyVote | undefined;
  /** The facts were stored with a meeting's result, and may have changed since. */
  readonly isRecorded?: boolean;
};

export function EarlyVoteNotice({ early, isRecorded = false }: EarlyVoteProps) {
  const { language } = usePageContext();
  if (!early) return null;
  return (
    <Notice kind="warning" title={earlyVoteMessages[language].title}>
      {isRecorded && <p>{earlyVoteMessages[language].whenEntered}</p>}
      {describeEarlyVote(early, language).map((sentence) => (
        <p>{sentence}</p>
      ))}
    </Notice>
  );
}

export function MissedVoteNotice({ closesAt }: { readonly closesAt: Instant }) {
  const { language } = usePageContext();
  const messages = earlyVoteMessages[language];
  return (
    <Notice kind="warning" title={messages.notInVote(formatDateTime(closesAt, language))}>
      <p>{messages.remainingOnly}</p>
    </Notice>
  );
}
