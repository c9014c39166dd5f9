import type { Child } from "hono/jsx";
import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime, formatLongDate, toLocalDate } from "#schemas/values/dates.ts";
import { usePageContext } from "./use-page-context.ts";

export type TimelineItem = {
  readonly at: Instant;
  readonly isDayOnly?: true;
  readonly title: string;
  readonly by?: string | undefined;
  readonly detail?: Child;
};

type Props = { readonly items: readonly TimelineItem[] };

/** A list of dated events, in the order given. */
export function Timeline({ items }: Props) {
  const { language } = usePageContext();
  return (
    <ol class="timeline">
      {items.map(({ at, isDayOnly, title, by, detail }) => (
        <li>
          <p class="timeline-title">
            <strong>{title}</strong>
            {by !== undefined && <span class="by"> – {by}</span>}
          </p>
          <p class="timeline-at">
            <time datetime={isDayOnly ? toLocalDate(at) : at}>
              {isDayOnly ? formatLongDate(toLocalDate(at), language) : formatDateTime(at, language)}
            </time>
          </p>
          {detail !== undefined && <div class="detail">{detail}</div>}
        </li>
      ))}
    </ol>
  );
}
