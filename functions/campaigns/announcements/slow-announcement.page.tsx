import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { SlowAnnouncement } from "#functions/platform/mails/announcements.rules.ts";
import { slowAnnouncementMessages } from "./slow-announcement.messages.ts";

export function SlowAnnouncementNote({ recipients, days }: SlowAnnouncement) {
  const messages = slowAnnouncementMessages[usePageContext().language];
  return (
    <p>
      <strong>{messages.title(recipients, days)}.</strong> {messages.reason}
    </p>
  );
}
