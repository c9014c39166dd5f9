import type { Language } from "../../schemas/primitives.ts";
import { SelectField, TextField } from "../platform/components/field.tsx";
import { reassignFieldMessages } from "./reassign-fields.messages.ts";
import { maxReassignReasonChars, type SeatChoice } from "./reassign/reassign.rules.ts";

type Props = {
  readonly language: Language;
  readonly choices: readonly SeatChoice[];
  readonly formInput: { readonly to: string; readonly reason: string } | undefined;
  readonly errors: readonly { readonly field: string; readonly message: string }[];
};

/** Renders the form fields for choosing a new reviewing seat and giving the reason. */
export const ReassignFields = ({ language, choices, formInput, errors }: Props) => {
  const messages = reassignFieldMessages[language];
  return (
    <>
      <SelectField
        language={language}
        name="to"
        label={messages.to}
        hint={messages.toHint}
        value={formInput?.to}
        errors={errors}
        options={[
          { value: "", label: messages.choose },
          ...choices.map(({ value, organisation, people }) => ({
            value,
            label: messages.seat(organisation, people.join(", ")),
          })),
        ]}
      />
      <TextField
        language={language}
        name="reason"
        label={messages.reason}
        hint={messages.reasonHint}
        value={formInput?.reason}
        errors={errors}
        maxlength={maxReassignReasonChars}
      />
    </>
  );
};
