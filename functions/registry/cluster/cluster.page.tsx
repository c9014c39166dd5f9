import type { Organisation } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, SelectField, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import type { ClusterError, ClusterForm } from "./cluster.rules.ts";
import { clusterMessages } from "./cluster.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly year: number;
  readonly alliances: readonly Organisation[];
  readonly form: ClusterForm;
  readonly errors?: readonly ClusterError[];
};

/** Renders the form that sets a cluster's members, leader and deputy for a year. */
export const ClusterPage = ({ pageContext, year, alliances, form, errors = [] }: Props) => {
  const { language } = pageContext;
  const messages = clusterMessages[language];
  const title = messages.title(year);
  const fieldErrors = errors.map(({ field, problem, names = [] }) => ({
    field,
    message: messages.errors[problem](names.join("; ")),
  }));
  const shared = { language, errors: fieldErrors };
  const options = alliances.map(({ id, name }) => ({ value: id, label: name }));
  const optionsWithBlank = [{ value: "", label: messages.choose }, ...options];
  return (
    <Layout pageContext={pageContext} title={title}>
      <ErrorSummary {...shared} />
      <PageHead title={title} lead={messages.lead} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        back={{ href: `/registry?year=${year}#clusters`, label: messages.back }}
      >
        <TextField
          {...shared}
          name="name"
          label={messages.name}
          hint={messages.nameHint}
          value={form.name}
          maxlength={200}
        />
        <SelectField
          {...shared}
          name="leader"
          label={messages.leader}
          value={form.leader}
          options={optionsWithBlank}
        />
        <SelectField
          {...shared}
          name="deputy"
          label={messages.deputy}
          value={form.deputy}
          options={optionsWithBlank}
          optional
        />
        <CheckboxGroup
          {...shared}
          name="members"
          label={messages.members}
          values={form.members}
          options={options}
        />
      </ConfirmStep>
    </Layout>
  );
};
