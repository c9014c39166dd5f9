import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import type { blocForm } from "./bloc-form.rules.ts";
import type { BlocYear } from "./bloc.rules.ts";
import { blocMessages } from "./blocs.messages.ts";

type Props = {
  readonly year: BlocYear;
  readonly form: StateOf<typeof blocForm>;
  readonly isNew: boolean;
};

export function BlocPage({ year, form, isNew }: Props) {
  const { language, path } = usePageContext();
  const messages = blocMessages[language];
  const title = isNew ? messages.add : messages.actions.edit;
  return (
    <Layout title={title}>
      <FormProblems form={form} />
      <PageHead title={title} caption={messages.title(year.year)} lead={messages.form.lead} />
      <ConfirmStep
        draftChoices
        form={form}
        action={path}
        submitLabel={messages.form.save}
        back={{ href: blocsPath(year), label: messages.form.back }}
      >
        <FormFields
          form={form}
          names={isNew ? ["name", "added", "leader"] : ["name", "leader", "deputy", "members", "added", "dissolve"]}
        />
      </ConfirmStep>
    </Layout>
  );
}
