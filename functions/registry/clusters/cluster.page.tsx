import { CheckboxGroup } from "#functions/platform/components/forms/choices.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { clusterMessages } from "./cluster.messages.ts";
import { type ClusterContext, sortAlliances } from "./cluster.rules.ts";

type Props = {
  readonly context: ClusterContext;
  readonly existing: Cluster | undefined;
  readonly form: FormState;
};

/** Renders the form that sets a cluster's members, leader and deputy for a year. */
export function ClusterPage({ context, existing, form }: Props) {
  const pageContext = usePageContext();
  const messages = clusterMessages[pageContext.language];
  const title = messages.title(context.year);
  const ticked = form.input.getAll("members");
  const { members, free, taken } = sortAlliances(context, [...(existing?.members ?? []), ...ticked]);
  const omit = taken.map(({ id }) => id);
  return (
    <Layout title={title}>
      <FormProblems form={form} />
      <PageHead title={existing?.name ?? title} caption={existing && title} lead={messages.lead} />
      <ConfirmStep
        draftChoices
        form={form}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        back={{ href: `${routes.registrySection("clusters")}?year=${context.year}`, label: messages.back }}
      >
        <CheckboxGroup
          inline
          name="members"
          label={messages.members}
          hint={messages.membersHint(members.length, taken.length)}
          errors={form.errors}
          options={[...members, ...free].map(({ id, province }) => ({ value: id, label: province }))}
          values={ticked}
        />
        <FormField form={form} name="leader" omit={omit} />
        <FormField form={form} name="deputy" omit={omit} />
        <FormField form={form} name="name" />
      </ConfirmStep>
    </Layout>
  );
}
