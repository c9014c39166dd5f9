import { ConfirmStep } from "../../platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { blocsPath } from "../../votes/session/bloc-paths.rules.ts";
import type { blocForm } from "./bloc-form.rules.ts";
import type { BlocYear } from "./bloc.rules.ts";
import { blocMessages } from "./blocs.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly year: BlocYear;
  readonly form: StateOf<typeof blocForm>;
  readonly isNew: boolean;
};

export const BlocPage = ({ pageContext, year, form, isNew }: Props) => {
  const messages = blocMessages[pageContext.language];
  const title = isNew ? messages.add : messages.actions.edit;
  return (
    <Layout pageContext={pageContext} title={title}>
      <FormProblems form={form} />
      <PageHead title={title} caption={messages.title(year.year)} lead={messages.form.lead} />
      <ConfirmStep
        draftChoices
        form={form}
        action={pageContext.path}
        submitLabel={messages.form.save}
        back={{ href: blocsPath(year), label: messages.form.back }}
      >
        <FormFields
          form={form}
          names={
            isNew
              ? ["name", "added", "leader"]
              : ["name", "leader", "deputy", "members", "added", "dissolve"]
          }
        />
      </ConfirmStep>
    </Layout>
  );
};
