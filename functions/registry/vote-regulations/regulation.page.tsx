import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { regulationMessages } from "./regulate.messages.ts";
import type { regulationForm } from "./regulation-form.rules.ts";

export type NoApproverProps = {
  /** Set if nobody could approve the viewer's proposal: those who could enter it instead. */
  readonly otherProposers?: readonly string[] | undefined;
};

export function NoApproverNotice({ otherProposers }: NoApproverProps) {
  const messages = regulationMessages[usePageContext().language];
  if (!otherProposers) return null;
  const canAsk = otherProposers.length > 0;
  return (
    <Notice kind="warning" title={canAsk ? messages.askOther(otherProposers) : messages.alone}>
      <p>{canAsk ? messages.askOtherNext : messages.aloneNext}</p>
    </Notice>
  );
}

type Props = NoApproverProps & {
  readonly hasClusters: boolean;
  readonly form: StateOf<typeof regulationForm>;
};

/** Renders the form for a voting regulation and what it changes in how votes are counted. */
export function RegulationPage({ hasClusters, otherProposers, form }: Props) {
  const pageContext = usePageContext();
  const messages = regulationMessages[pageContext.language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead} />
      <NoApproverNotice otherProposers={otherProposers} />
      <ConfirmStep
        draftChoices
        action={pagePathname(pageContext)}
        submitLabel={messages.simulateButton}
        back={{ href: routes.registrySection("regulations"), label: messages.back }}
      >
        <FormFields form={form} names={["number", "issuer", "date", "subject", "from", "note", "bodies"]} />
        {hasClusters && <FormField form={form} name="clusters" />}
        <FormField form={form} name="awards" />
        <FormField form={form} name="passing" more={{ percent: <FormField form={form} name="percent" /> }} />
        <FormFields form={form} names={["quorum", "absent", "basis", "ties", "rounds"]} />
        <FormFields form={form} names={["alliancePlaces", "cooperativePlaces"]} />
      </ConfirmStep>
    </Layout>
  );
}
