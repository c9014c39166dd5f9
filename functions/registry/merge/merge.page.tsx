import type { Organisation } from "../../../schemas/registry.ts";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, SelectField, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { MergeError, MergeForm } from "./merge.rules.ts";
import { mergeWords } from "./merge.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly alliances: readonly Organisation[];
  readonly form: MergeForm;
  readonly errors: readonly MergeError[];
  /** Alliances that take the place of others on a later day. */
  readonly planned: readonly Organisation[];
};

/** Which alliances become one, what it is called, and from which day. */
export const MergePage = ({ frame, alliances, form, errors, planned }: Props) => {
  const { language } = frame;
  const words = mergeWords[language];
  const mistakes = errors.map(({ field, problem, names = [], day }) => ({
    field,
    message: words.errors[problem](names.join("; "), day === undefined ? "" : shortDate(day)),
  }));
  const shared = { language, errors: mistakes };
  const options = alliances.map(({ id, name }) => ({ value: id, label: name }));
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary {...shared} />
      <PageHead title={words.title} lead={words.lead} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.look}
        back={{ href: "/registry", label: words.back }}
      >
        <CheckboxGroup
          {...shared}
          name="members"
          label={words.members}
          values={form.members}
          options={options}
        />
        <SelectField
          {...shared}
          name="lead"
          label={words.leader}
          hint={words.leaderHint}
          value={form.lead}
          options={[{ value: "", label: words.choose }, ...options]}
        />
        <TextField
          {...shared}
          name="name"
          label={words.name}
          hint={words.nameHint}
          value={form.name}
          maxlength={200}
        />
        <TextField
          {...shared}
          name="province"
          label={words.province}
          hint={words.provinceHint}
          value={form.province}
          maxlength={40}
        />
        <TextField
          {...shared}
          name="from"
          label={words.from}
          hint={words.fromHint}
          type="date"
          width="medium"
          value={form.from}
        />
        <TextField
          {...shared}
          name="reason"
          label={words.reason}
          hint={words.reasonHint}
          value={form.reason}
          maxlength={500}
        />
      </ConfirmStep>
      {planned.length > 0 && (
        <section aria-labelledby="planned">
          <h2 id="planned">{words.planned}</h2>
          <ul>
            {planned.map(({ id, name, from }) => (
              <li>
                <a href={`/registry/mergers/${id}`}>{`${name}, ${shortDate(from)}`}</a>
              </li>
            ))}
          </ul>
        </section>
      )}
    </Layout>
  );
};
