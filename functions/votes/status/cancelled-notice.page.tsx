import type { Session } from "../../../schemas/votes/session.ts";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { Notice } from "../../platform/components/notice.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { sessionActionMessages } from "../schedule/session-actions.messages.ts";
import { sessionMessages } from "../session/sessions.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly session: Session;
  readonly names: ReadonlyMap<string, string> | undefined;
};

export const CancelledNotice = ({ pageContext, session, names }: Props) => {
  const { language } = pageContext;
  const { cancel } = sessionActionMessages[language];
  const { cancelled } = session;
  return (
    <Notice kind="warning" title={sessionMessages[language].show.cancelled}>
      {cancelled && (
        <>
          <p>
            {cancel.record(
              names?.get(cancelled.by) ?? cancelled.by,
              formatDateTime(cancelled.at, language),
            )}
          </p>
          <p class="detail">
            {cancel.recordReason}: {cancelled.reason}
          </p>
        </>
      )}
    </Notice>
  );
};
