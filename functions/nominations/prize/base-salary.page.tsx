import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { prizeMessages } from "./prize.messages.ts";
import type { BaseSalary } from "./prize.rules.ts";

/** No amendment can correct a sealed amount, so its readers must be able to notice an outdated salary. */
export function BaseSalaryNote({ salary }: { readonly salary: BaseSalary | undefined }) {
  const messages = prizeMessages[usePageContext().language];
  return salary ? <p class="facts">{messages.salary(salary.dong, formatShortDate(salary.from))}</p> : null;
}
