import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { reassignMessages } from "./reassign.messages.ts";
import type { reassignForm } from "./reassign.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly holder: string;
  readonly hasChoices: boolean;
  readonly form: StateOf<typeof reassignForm>;
};

/** Renders the form that reassigns a review to another seat. */
export function ReassignPage({ nomination, holder, hasChoices, form }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = reassignMessages[language];
  if (!hasChoices)
    return (
      <Layout title={messages.title}>
        <PageHead title={messages.title} caption={labelNominee(nomination.nominee)} lead={messages.noSeat} />
        <a href={routes.desk()}>{messages.back}</a>
      </Layout>
    );
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead(labelNominee(nomination.nominee), holder)} />
      <ConfirmStep
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        values={{ form: nominationFormId(nomination) }}
        back={{ href: routes.desk(), label: messages.back }}
      >
        <FormFields form={form} />
        <p>{messages.then}</p>
      </ConfirmStep>
    </Layout>
  );
}
