import type { LegalRowKind } from "../../../schemas/law/legal-register.ts";
import type { Season } from "../../../schemas/registry/registry.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { ConfirmStep } from "../../platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Form, FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { FormState } from "../../platform/forms/form.rules.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { lawMessages } from "./law.messages.ts";

type FormProps = { readonly pageContext: PageContext; readonly form: FormState };

type Props = FormProps & {
  readonly kind: LegalRowKind;
  readonly id: string;
  readonly isNew: boolean;
};

export const EditLawPage = ({ pageContext, form, kind, id, isNew }: Props) => {
  const messages = lawMessages[pageContext.language];
  const title = messages.kinds[kind][isNew ? "add" : "title"];
  const action = routes.registryLawRow(kind, id);
  return (
    <Layout pageContext={pageContext} title={title}>
      <FormProblems form={form} />
      <PageHead title={title} lead={messages.lead} />
      <SaveForm pageContext={pageContext} form={form} action={action} />
      {!isNew && (
        <details>
          <summary>{messages.remove}</summary>
          <ConfirmStep
            action={action}
            kind="danger"
            submitLabel={messages.remove}
            values={{ action: "remove" }}
          />
        </details>
      )}
    </Layout>
  );
};

export const SeasonCompetencePage = ({
  pageContext,
  form,
  season,
}: FormProps & { readonly season: Season }) => {
  const messages = lawMessages[pageContext.language];
  return (
    <Layout pageContext={pageContext} title={messages.seasons}>
      <FormProblems form={form} />
      <PageHead title={messages.seasons} caption={season.name} lead={messages.seasonsHint} />
      <SaveForm
        pageContext={pageContext}
        form={form}
        action={routes.registrySeasonCompetence(season.id)}
      />
    </Layout>
  );
};

const SaveForm = (props: FormProps & { readonly action: string }) => {
  const messages = lawMessages[props.pageContext.language];
  return (
    <Form {...props}>
      <FormFields form={props.form} />
      <div class="acts">
        <Button>{messages.save}</Button>
        <a href={routes.registryLaw()}>{messages.back}</a>
      </div>
    </Form>
  );
};
