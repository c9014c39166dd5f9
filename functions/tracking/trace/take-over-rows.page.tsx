import type { SummaryRow } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import type { Deadline } from "#schemas/work/obligation.ts";
import { traceMessages } from "./trace.messages.ts";

const shortDay = (at: Instant) => formatShortDate(toLocalDate(at));

/** Says who has taken over from a silent holder, or who will once the deadline is missed. */
export function listTakeOverRows(deadline: Deadline, now: Instant, language: Language): SummaryRow[] {
  const { party, passedOn, passesOn, isOverdue } = deadline;
  const messages = traceMessages[language];
  if (passedOn) {
    const value = messages.passedSince(messages.fallbacks[passedOn.to], shortDay(passedOn.at));
    return [{ label: messages.passedOn, value }];
  }

  if (!isOverdue || !passesOn || passesOn.at < now) return [];

  // A province's own server has no desk, so the sweep asks an administrator.
  const to = passesOn.to === "desk" && usePageContext().ownAlliance ? "administrator" : passesOn.to;
  if (to !== "desk" && to !== "administrator") return [];

  // The desk takes a province's review only if it has enough people on that day.
  const successor = to === "desk" && party === "reviewer" ? messages.deskOrAdministrator : messages.fallbacks[to];
  return [{ label: messages.ifSilent, value: messages.passesOn(successor, shortDay(passesOn.at)) }];
}
