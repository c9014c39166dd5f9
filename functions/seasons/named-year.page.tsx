import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { formatYearAsked, yearAskedFieldName } from "./named-year.rules.ts";

export function YearAskedField({ form: { errors, input } }: { readonly form: FormState }) {
  const isQuestioned = errors.some(({ field }) => field === "year");
  const asked = isQuestioned ? formatYearAsked(input) : input.get(yearAskedFieldName);
  return <input type="hidden" name={yearAskedFieldName} value={asked ?? ""} />;
}
