import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { routes } from "#schemas/routes/routes.ts";
import { spellingMessages } from "../document/spelling.messages.ts";

type Props = {
  readonly decisionId: string;
  readonly form: FormState;
  readonly texts: { readonly title: string; readonly lead: string };
  readonly action: string;
};

export function RespellAwardeesPage({ decisionId, form, texts, action }: Props) {
  const { language } = usePageContext();
  const messages = spellingMessages[language];
  return (
    <Layout title={texts.title}>
      <FormProblems form={form} />
      <PageHead title={texts.title} lead={texts.lead} />
      <Form form={form} action={action}>
        <FormFields form={form} />
        <div class="acts">
          <Button>{messages.save}</Button>
          <a href={routes.decision(decisionId)}>{messages.back}</a>
        </div>
      </Form>
    </Layout>
  );
}
