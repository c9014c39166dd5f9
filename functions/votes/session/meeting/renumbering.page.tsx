import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { meetingMessages } from "./meeting.messages.ts";
import type { Renumbering } from "./repeat.rules.ts";

export function RenumberingNotice({ earlierTitle, count, first }: Renumbering) {
  const messages = meetingMessages[usePageContext().language].renumbered;
  return (
    <Notice kind="warning" title={messages.title(count)}>
      <p>
        {messages.cause(earlierTitle)} {messages.example(first.name, first.from, first.to)}
      </p>
      <p>{messages.next}</p>
    </Notice>
  );
}
