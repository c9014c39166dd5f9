import type { Organisation } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, SelectField, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { formatShortDate } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import type { MergeError, MergeForm } from "./merge.rules.ts";
import { mergeMessages } from "./merge.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly alliances: readonly Organisation[];
  readonly form: MergeForm;
  readonly errors: readonly MergeError[];
  /** Successor alliances of mergers that have not taken effect yet. */
  readonly planned: readonly Organisation[];
};

/** Renders the merger form: the alliances to merge, the successor's name and the effective date. */
export const MergePage = ({ pageContext, alliances, form, errors, planned }: Props) => {
  const { language } = pageContext;
  const messages = mergeMessages[language];
  const fieldErrors = errors.map(({ field, problem, names = [], day }) => ({
    field,
    message: messages.errors[problem](
      names.join("; "),
      day === undefined ? "" : formatShortDate(day),
    ),
  }));
  const shared = { language, errors: fieldErrors };
  const options = alliances.map(({ id, name }) => ({ value: id, label: name }));
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary {...shared} />
      <PageHead title={messages.title} lead={messages.lead} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.previewButton}
        back={{ href: "/registry", label: messages.back }}
      >
        <CheckboxGroup
          {...shared}
          name="members"
          label={messages.members}
          values={form.members}
          options={options}
        />
        <SelectField
          {...shared}
          name="lead"
          label={messages.leader}
          hint={messages.leaderHint}
          value={form.lead}
          options={[{ value: "", label: messages.choose }, ...options]}
        />
        <TextField
          {...shared}
          name="name"
          label={messages.name}
          hint={messages.nameHint}
          value={form.name}
          maxlength={200}
        />
        <TextField
          {...shared}
          name="province"
          label={messages.province}
          hint={messages.provinceHint}
          value={form.province}
          maxlength={40}
        />
        <TextField
          {...shared}
          name="from"
          label={messages.from}
          hint={messages.fromHint}
          type="date"
          width="medium"
          value={form.from}
        />
        <TextField
          {...shared}
          name="reason"
          label={messages.reason}
          hint={messages.reasonHint}
          value={form.reason}
          maxlength={500}
        />
      </ConfirmStep>
      {planned.length > 0 && (
        <section aria-labelledby="planned">
          <h2 id="planned">{messages.planned}</h2>
          <ul>
            {planned.map(({ id, name, from }) => (
              <li>
                <a href={`/registry/mergers/${id}`}>{`${name}, ${formatShortDate(from)}`}</a>
              </li>
            ))}
          </ul>
        </section>
      )}
    </Layout>
  );
};
