import type { Organisation } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, SelectField, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { ClusterError, ClusterForm } from "./cluster.rules.ts";
import { clusterWords } from "./cluster.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly year: number;
  readonly alliances: readonly Organisation[];
  readonly form: ClusterForm;
  readonly errors?: readonly ClusterError[];
};

/** Who votes together in a year, and who leads them. */
export const ClusterPage = ({ frame, year, alliances, form, errors = [] }: Props) => {
  const { language } = frame;
  const words = clusterWords[language];
  const title = words.title(year);
  const mistakes = errors.map(({ field, problem, names = [] }) => ({
    field,
    message: words.errors[problem](names.join("; ")),
  }));
  const shared = { language, errors: mistakes };
  const options = alliances.map(({ id, name }) => ({ value: id, label: name }));
  const orNobody = [{ value: "", label: words.choose }, ...options];
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary {...shared} />
      <PageHead title={title} lead={words.lead} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.act}
        back={{ href: `/registry?year=${year}#clusters`, label: words.back }}
      >
        <TextField
          {...shared}
          name="name"
          label={words.name}
          hint={words.nameHint}
          value={form.name}
          maxlength={200}
        />
        <SelectField
          {...shared}
          name="leader"
          label={words.leader}
          value={form.leader}
          options={orNobody}
        />
        <SelectField
          {...shared}
          name="deputy"
          label={words.deputy}
          value={form.deputy}
          options={orNobody}
          optional
        />
        <CheckboxGroup
          {...shared}
          name="members"
          label={words.members}
          values={form.members}
          options={options}
        />
      </ConfirmStep>
    </Layout>
  );
};
