import { routes } from "../../../schemas/routes/routes.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Form, FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { FormState } from "../../platform/forms/form.rules.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { spellingMessages } from "../document/spelling.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly decisionId: string;
  readonly form: FormState;
};

/** Renders the desk's form for the parts of awardees' lines that cannot be printed. */
export const RespellAwardeesPage = ({ pageContext, decisionId, form }: Props) => {
  const messages = spellingMessages[pageContext.language];
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead} />
      <Form form={form} action={routes.decisionAmendment(decisionId, "spelling")}>
        <FormFields form={form} />
        <div class="acts">
          <Button>{messages.save}</Button>
          <a href={routes.decision(decisionId)}>{messages.back}</a>
        </div>
      </Form>
    </Layout>
  );
};
