import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { sessionActionMessages } from "../manage/session-actions.messages.ts";
import { sessionMessages } from "../sessions.messages.ts";

type Props = {
  readonly session: Session;
  readonly names: ReadonlyMap<string, string> | undefined;
};

export function CancelledNotice({ session, names }: Props) {
  const { language } = usePageContext();
  const { cancel } = sessionActionMessages[language];
  const { cancelled } = session;
  return (
    <Notice kind="warning" title={sessionMessages[language].show.cancelled}>
      {cancelled && (
        <>
          <p>{cancel.record(names?.get(cancelled.by) ?? cancelled.by, formatDateTime(cancelled.at, language))}</p>
          <p class="detail">
            {cancel.recordReason}: {cancelled.reason}
          </p>
        </>
      )}
    </Notice>
  );
}
