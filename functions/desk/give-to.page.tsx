import type { Language } from "../../schemas/primitives.ts";
import { SelectField, TextField } from "../platform/components/field.tsx";
import { giveToWords } from "./give-to.messages.ts";
import { longestGiveReason, type SeatChoice } from "./reassign/reassign.rules.ts";

type Props = {
  readonly language: Language;
  readonly choices: readonly SeatChoice[];
  readonly typed: { readonly to: string; readonly reason: string } | undefined;
  readonly errors: readonly { readonly field: string; readonly message: string }[];
};

/** Who shall review from now on, and why. */
export const GiveTo = ({ language, choices, typed, errors }: Props) => {
  const words = giveToWords[language];
  return (
    <>
      <SelectField
        language={language}
        name="to"
        label={words.to}
        hint={words.toHint}
        value={typed?.to}
        errors={errors}
        options={[
          { value: "", label: words.choose },
          ...choices.map(({ value, organisation, people }) => ({
            value,
            label: words.seat(organisation, people.join(", ")),
          })),
        ]}
      />
      <TextField
        language={language}
        name="reason"
        label={words.reason}
        hint={words.reasonHint}
        value={typed?.reason}
        errors={errors}
        maxlength={longestGiveReason}
      />
    </>
  );
};
