import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { CampaignYear, Pledge } from "#schemas/registry/pledge.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { formatLongDate } from "#schemas/values/dates.ts";
import { registerMessages } from "./register.messages.ts";
import { listTargetRows, type PledgeFields } from "./register.rules.ts";

type Props = {
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly person: Person;
  readonly pledge: Pledge | undefined;
  readonly form: FormState<PledgeFields>;
  /** The first rows are predefined targets. The unit names any further targets itself. */
  readonly predefinedCount: number;
  /** Set when the user did not tick the titles on this form, so that signing is still a choice. */
  readonly asksConsent: boolean;
  readonly isOnPaper: boolean;
};

/** Renders the campaign registration form: the titles a unit aims for, its targets and the pledge to sign. */
export function PledgeFormPage(props: Props) {
  const pageContext = usePageContext();
  const { year, unit, person, pledge, form, isOnPaper } = props;
  const { language } = pageContext;
  const messages = registerMessages[language];
  const title = messages.title(year.year);
  const late = pledge?.late;

  return (
    <Layout title={title}>
      <FormProblems form={form} />
      <PageHead
        title={title}
        caption={unit.name}
        lead={
          late
            ? messages.late(late.reason, late.by)
            : (isOnPaper ? messages.paper.lead : messages.lead)(formatLongDate(year.until, language))
        }
      />
      <ConfirmStep
        form={form}
        action={pagePathname(pageContext)}
        submitLabel={isOnPaper ? messages.paper.save : messages.sign}
        draftChoices
      >
        <FormField form={form} name="titles" />
        <Targets {...props} />
        <h2>{messages.pledge}</h2>
        <p class="as-typed">{year.pledge}</p>
        <input type="hidden" name="correctedAt" value={year.correctedAt ?? ""} />
        <FormFields form={form} names={["signer", "position"]} />
        <p>{(isOnPaper ? messages.paper.entering : messages.signing)(person.name)}</p>
        {props.asksConsent && <FormField form={form} name="consent" />}
      </ConfirmStep>
    </Layout>
  );
}

function Targets({ form, predefinedCount }: Props) {
  const messages = registerMessages[usePageContext().language];
  const rows = listTargetRows(form);
  const textOf = (name: string) => form.input.get(name) ?? "";
  const customNames = rows
    .filter((row) => row >= predefinedCount)
    .flatMap((row) => [`name-${row}`, `figure-${row}`, `unit-${row}`] as const);

  return (
    <>
      <h2>{messages.targets}</h2>
      <p class="hint">{messages.targetsHint}</p>
      {rows
        .filter((row) => row < predefinedCount)
        .map((row) => (
          <>
            <input type="hidden" name={`name-${row}`} value={textOf(`name-${row}`)} />
            <input type="hidden" name={`unit-${row}`} value={textOf(`unit-${row}`)} />
            <FormField form={form} name={`figure-${row}`} />
          </>
        ))}
      <details open={customNames.some((name) => textOf(name) !== "")}>
        <summary>{messages.other}</summary>
        <FormFields form={form} names={customNames} />
      </details>
    </>
  );
}
