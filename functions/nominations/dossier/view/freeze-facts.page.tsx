import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Freeze } from "#schemas/nominations/freeze.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { freezeMessages } from "../../eligibility/freeze.messages.ts";

type Props = { readonly frozen: Freeze; readonly by: string };

/** Renders the grounds of a freeze for the desk: kind, supporting document, note, author and time. */
export function FreezeFacts({ frozen, by }: Props) {
  const { language } = usePageContext();
  const messages = freezeMessages[language];
  const { kind, paper, number, date, note, at } = frozen;
  return (
    <>
      <p>{messages.notice.desk(by, formatDateTime(at, language))}</p>
      <SummaryList
        rows={[
          { label: messages.kind, value: messages.kinds[kind] },
          {
            label: messages.paper,
            value: (
              <>
                {paper}
                {number !== undefined && (
                  <div class="hint">
                    {messages.cited(number, date === undefined ? undefined : formatShortDate(date))}
                  </div>
                )}
              </>
            ),
          },
          { label: messages.note.freeze, value: note },
        ]}
      />
    </>
  );
}
