import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { remindedMessages } from "./reminded.messages.ts";

type Props = { readonly mails: readonly MailRecord[] };

/** Renders a notice of who was already reminded today, and when. */
export function AlreadyRemindedNotice({ mails }: Props) {
  const { language } = usePageContext();
  const messages = remindedMessages[language];
  return (
    <Notice kind="info" title={messages.title}>
      {mails.map(({ name, sentAt, at }) => (
        <p>{messages.mail(name, formatDateTime(sentAt ?? at, language))}</p>
      ))}
      <p>{messages.next}</p>
    </Notice>
  );
}
