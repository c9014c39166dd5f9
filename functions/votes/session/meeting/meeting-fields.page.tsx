import { FormFields } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { meetingMessages } from "./meeting.messages.ts";

export const meetingFieldNames = [
  "meetingForm",
  "meetingPlace",
  "secretary",
  "attendedInPerson",
  "attendedRemotely",
] as const;

/** Renders the optional fields for a meeting's form, place, secretary and attendance. */
export function MeetingFields({ form }: { readonly form: FormState }) {
  const messages = meetingMessages[form.language];
  return (
    <section aria-labelledby="meeting">
      <h2 id="meeting">{messages.title}</h2>
      <p>{messages.lead}</p>
      <FormFields form={form} names={meetingFieldNames} />
    </section>
  );
}
