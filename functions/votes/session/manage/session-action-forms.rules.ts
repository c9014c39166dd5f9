import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { parseVietnamDateTime } from "../open/session-form.rules.ts";
import { timeField } from "../schedule-fields.rules.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";

/** The form that cancels a session. The minutes of a later session may print the reason. */
export function cancelSessionForm(language: Language) {
  const { cancel } = sessionActionMessages[language];
  return defineForm(language, {
    reason: field.prose({
      label: cancel.reason,
      hint: cancel.reasonHint,
      error: cancel.errors.missing,
      maxChars: sessionRules.maxExplanationLength,
      printed: true,
      rows: 4,
    }),
  });
}

/** The form that extends a session. `from` is the closing time that the form showed. */
export function extendSessionForm(language: Language, from: Instant, opensAt: Instant) {
  const { extend } = sessionActionMessages[language];
  return defineForm(
    language,
    {
      date: field.date({ label: extend.date }),
      time: timeField(language, { label: extend.time, hint: extend.timeHint }),
    },
    ({ date = "", time = "" }) => {
      const to = parseVietnamDateTime(date, time);
      if (to === undefined) return {};
      if (to <= from) return { date: extend.errors["not-later"] };
      return {
        date: to > addSeconds(opensAt, sessionRules.maxOpenSeconds) && extend.errors["too-late"],
      };
    },
  );
}
