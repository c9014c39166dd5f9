import type { PersonRole } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { registryWords } from "../show/registry.messages.ts";
import type { CorrectError, CorrectForm } from "./correct.rules.ts";
import { correctWords } from "./correct.messages.ts";

type Props = {
  readonly frame: Frame;
  /** As the registry has it. */
  readonly name: string;
  readonly seats: readonly PersonRole[];
  readonly form: CorrectForm;
  /** What the form carries along: the record that it was shown for, and which showing it is. */
  readonly values: Readonly<Record<string, string>>;
  /** Who may agree, where a second word is needed. */
  readonly voices: readonly string[];
  readonly errors?: readonly CorrectError[];
};

/** Corrects what the registry says of somebody; the roles stay. */
export const CorrectPage = ({ frame, name, seats, form, values, voices, errors = [] }: Props) => {
  const { language } = frame;
  const words = correctWords[language];
  const mistakes = errors.map(({ field, problem }) => ({ field, message: words.errors[problem] }));
  const roles = seats.map(({ role }) => registryWords[language].roleNames[role]);
  const field = (of: "email" | "name" | "reason") => ({
    language,
    name: of,
    label: words[of],
    hint: words[`${of}Hint`],
    value: form[of],
    errors: mistakes,
  });
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.title} over={name} lead={words.lead} />
      <p>
        {words.roles}: {[...new Set(roles)].join("; ")}
      </p>
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={voices.length > 0 ? words.propose : words.act}
        values={values}
        back={{
          href: `/registry/organisations/${seats[0]?.organisationId ?? ""}`,
          label: words.back,
        }}
      >
        <TextField {...field("name")} maxlength={120} autocomplete="off" />
        <TextField {...field("email")} type="email" autocomplete="off" />
        <TextField {...field("reason")} maxlength={500} />
        <p>{voices.length > 0 ? words.thenProposed(voices.join("; ")) : words.then}</p>
      </ConfirmStep>
    </Layout>
  );
};
