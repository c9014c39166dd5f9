import type { CampaignYear } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { lateAdmissionMessages } from "./late.messages.ts";

/**
 * Validation error of the late-admission form. `signed` means that the unit has already signed its
 * pledge.
 */
export type LateAdmissionError = {
  readonly field: "reason" | "unit";
  readonly problem: "reason" | "signed" | "unit";
};

type Props = {
  readonly pageContext: PageContext;
  readonly year: CampaignYear;
  readonly search: string;
  readonly found: readonly Organisation[];
  /** True if the search has further matches that were not loaded. */
  readonly more: boolean;
  readonly formInput?: { readonly unit: string; readonly reason: string };
  readonly errors?: readonly LateAdmissionError[];
};

/**
 * Renders the unit search and the form that admits a unit after the deadline, with a reason shown
 * to other users.
 */
export const LateAdmissionPage = ({
  pageContext,
  year,
  search,
  found,
  more,
  formInput,
  errors = [],
}: Props) => {
  const { language } = pageContext;
  const messages = lateAdmissionMessages[language];
  const fieldErrors = errors.map(({ field, problem }) => ({
    field,
    message: messages.errors[problem],
  }));
  const back = { href: `/campaigns?year=${year.id}`, label: messages.back };
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={fieldErrors} />
      <PageHead title={messages.title} caption={year.name} lead={messages.lead(year.year)} />
      <form method="get" action={pagePathname(pageContext)}>
        <TextField
          language={language}
          name="q"
          label={messages.search}
          hint={messages.searchHint}
          value={search}
          type="search"
          maxlength={80}
        />
        <Button kind={found.length > 0 ? "secondary" : "primary"}>{messages.find}</Button>
      </form>
      {search !== "" && (more || found.length === 0) && (
        <p role="status">{more ? messages.more : messages.none}</p>
      )}
      {found.length > 0 && (
        <ConfirmStep
          pageContext={pageContext}
          action={pagePathname(pageContext)}
          submitLabel={messages.act}
          values={{ q: search }}
          back={back}
        >
          <RadioGroup
            language={language}
            name="unit"
            label={messages.unit}
            value={formInput?.unit ?? (found.length === 1 ? found[0]?.id : undefined)}
            errors={fieldErrors}
            options={found.map(({ id, name, province }) => ({
              value: id,
              label: name,
              hint: province,
            }))}
          />
          <TextField
            language={language}
            name="reason"
            label={messages.reason}
            hint={messages.reasonHint}
            value={formInput?.reason}
            errors={fieldErrors}
            maxlength={500}
          />
          <p>{messages.then}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
};
