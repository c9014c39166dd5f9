import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { routes } from "#schemas/routes/routes.ts";
import { prizeMessages } from "./prize.messages.ts";

export function UnconfirmedPrizeNotice() {
  const { language, viewer } = usePageContext();
  const messages = prizeMessages[language];
  return (
    <Notice kind="warning" title={messages.title}>
      <p>
        {messages.consequence} {findDeskSeat(viewer) && <a href={routes.registryLaw()}>{messages.confirm}</a>}
      </p>
    </Notice>
  );
}
