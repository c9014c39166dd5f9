import type { Organisation, RoleName } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { registryWords } from "../show/registry.messages.ts";
import type { AppointError, AppointForm } from "./appoint.rules.ts";
import { appointWords } from "./appoint.messages.ts";
import type { Unfit } from "../unfit.rules.ts";
import { unfitWords } from "../unfit.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly organisation: Organisation;
  readonly roles: readonly RoleName[];
  readonly form: AppointForm;
  /** Goes on to the registry afterwards, whose list led here. */
  readonly fromList: boolean;
  /** Roles that decide or vote take a second person's word, who reads the reason. */
  readonly second: boolean;
  readonly errors?: readonly AppointError[];
  readonly unfit?: Unfit | undefined;
};

/** Gives somebody a role at an organisation from today on. */
export const AppointPage = (props: Props) => {
  const { frame, organisation, roles, form, fromList, second, errors = [], unfit } = props;
  const { language } = frame;
  const words = appointWords[language];
  const mistakes = [
    ...errors.map(({ field, problem }) => ({ field, message: words.errors[problem] })),
    ...(unfit ? [{ field: "email", message: unfitWords[language][unfit.why](unfit.name) }] : []),
  ];
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.title} over={organisation.name} lead={words.lead} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.act}
        values={fromList ? { to: "registry" } : {}}
        back={{ href: `/registry/organisations/${organisation.id}`, label: words.back }}
      >
        <CheckboxGroup
          language={language}
          name="role"
          label={words.role}
          {...(roles.length > 1 && { hint: words.roleHint })}
          values={roles.length === 1 ? roles : form.roles}
          errors={mistakes}
          options={roles.map((role) => ({
            value: role,
            label: registryWords[language].roleNames[role],
          }))}
        />
        <TextField
          language={language}
          name="name"
          label={words.name}
          hint={words.nameHint}
          value={form.name}
          errors={mistakes}
          maxlength={120}
          autocomplete="off"
        />
        <TextField
          language={language}
          name="email"
          label={words.email}
          hint={words.emailHint}
          type="email"
          value={form.email}
          errors={mistakes}
          autocomplete="off"
        />
        {second && (
          <TextField
            language={language}
            name="reason"
            label={words.reason}
            hint={words.reasonHint}
            value={form.reason}
            errors={mistakes}
            maxlength={500}
            autocomplete="off"
          />
        )}
        <p>
          {words.then} {second && words.thenAsked}
        </p>
      </ConfirmStep>
    </Layout>
  );
};
