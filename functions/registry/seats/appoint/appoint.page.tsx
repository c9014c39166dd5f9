import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { appointMessages } from "./appoint.messages.ts";
import type { appointForm } from "./appoint.rules.ts";

type Props = {
  readonly organisation: Organisation;
  readonly form: StateOf<typeof appointForm>;
  /** The viewer came from the registry list and returns there afterwards. */
  readonly fromList: boolean;
  /** Decision-making and voting roles need a second approval, so the form asks for a reason. */
  readonly needsApproval: boolean;
  /** The viewer cannot open the organisation's page. */
  readonly isHead: boolean;
};

/** Renders the form that assigns a person roles at an organisation, effective today. */
export function AppointPage({ organisation, form, fromList, needsApproval, isHead }: Props) {
  const pageContext = usePageContext();
  const messages = appointMessages[pageContext.language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={organisation.name} lead={messages.lead} />
      <ConfirmStep
        draftChoices
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        values={fromList ? { to: "registry" } : {}}
        back={isHead ? undefined : { href: routes.registryOrganisation(organisation.id), label: messages.back }}
      >
        <FormFields form={form} names={["role", "name", "email", "consent", "phone"]} />
        {needsApproval && <FormField form={form} name="reason" />}
        <p>
          {messages.consequence} {needsApproval && messages.approvalNote}
        </p>
      </ConfirmStep>
    </Layout>
  );
}
