import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { dayAskedFieldName } from "./far-day.rules.ts";

export function DayAskedField({ form: { errors, input } }: { readonly form: FormState }) {
  const isQuestioned = errors.some(({ field }) => field === "closes");
  return (
    <input
      type="hidden"
      name={dayAskedFieldName}
      value={input.get(isQuestioned ? "closes" : dayAskedFieldName) ?? ""}
    />
  );
}
