import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import type { TimedWait } from "#schemas/catalogue/stages.ts";
import type { DeadlineRow } from "#schemas/law/deadline-row.ts";
import { hasBegun, listDeadlinePeriods } from "#schemas/law/deadline-rows.rules.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { formatShortDate, isInForce } from "#schemas/values/dates.ts";
import { type DatedRow, DatedRows } from "../dated-rows.page.tsx";
import { deadlineRowMessages } from "./deadlines.messages.ts";
import { deadlinePath, describeSource, listShownWaits, nameWait } from "./deadlines.rules.ts";

type Props = { readonly day: LocalDate; readonly entered: readonly DeadlineRow[] };

/** Renders the deadlines of the waits that this system has. */
export function DeadlinesSection(props: Props) {
  const reader = usePageContext();
  const messages = deadlineRowMessages[reader.language];
  return (
    <section class="card listing" aria-labelledby="deadlines">
      <h2 id="deadlines">{messages.title}</h2>
      <p class="facts">{messages.lead}</p>
      <DatedRows day={props.day} rows={listShownWaits(reader).flatMap((wait) => listRows(wait, props, reader))} />
    </section>
  );
}

function listRows(wait: TimedWait, { day, entered }: Props, reader: PageContext): DatedRow[] {
  const messages = deadlineRowMessages[reader.language];
  const periods = listDeadlinePeriods(entered, wait);
  const next = periods.find((row) => !hasBegun(row, day));
  const coming = next?.from && messages.coming(messages.days(next.workingDays), formatShortDate(next.from));

  return periods.map((row) => {
    const source = describeSource(row, reader.language);
    const enteredSource = row.from === undefined ? undefined : source;
    const hasEnded = row.until !== undefined && row.until < day;
    const details = isInForce(row, day) ? [enteredSource, coming] : [source];
    return {
      title: nameWait(wait, reader),
      href: hasEnded ? undefined : deadlinePath(wait),
      facts: [messages.days(row.workingDays), ...details],
      period: row,
      tag: row.unconfirmed ? messages.unconfirmed : undefined,
    };
  });
}
