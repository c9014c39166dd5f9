import type { Instant } from "#schemas/primitives.ts";
import { formatLongDate, formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { isMissed, type PageContext } from "../pure/page-context.ts";
import { defineMessages } from "./catalogue.ts";

const deadlineMessages = defineMessages({
  vi: { missed: (day: string) => `${day} (đã quá hạn)` },
  en: { missed: (day: string) => `${day} (missed)` },
});

/** Formats the day of a deadline for a task that is still open, and says so if it was missed. */
export function formatDeadline(
  due: Instant,
  pageContext: Pick<PageContext, "language" | "now">,
  length: "long" | "short" = "long",
): string {
  const { language } = pageContext;
  const date = toLocalDate(due);
  const day = length === "long" ? formatLongDate(date, language) : formatShortDate(date);
  return isMissed(due, pageContext) ? deadlineMessages[language].missed(day) : day;
}
