import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { TextField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { type FormState, defineForm } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Language } from "#schemas/primitives.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { UnitNamePart } from "#schemas/registry/unit-search.ts";
import { routes } from "#schemas/routes/routes.ts";
import { lateAdmissionMessages } from "./late.messages.ts";

/** The form that lets one of the found units register late. */
export function lateAdmissionForm(language: Language, found: readonly Organisation[]) {
  const messages = lateAdmissionMessages[language];
  const { errors } = messages;
  return defineForm(language, {
    unit: field.choice({
      label: messages.unit,
      error: errors.unit,
      options: found.map(({ id, name, province }) => ({ value: id, label: name, hint: province })),
    }),
    reason: field.note({
      label: messages.reason,
      hint: messages.reasonHint,
      error: errors.reason,
      maxChars: 500,
    }),
  });
}

type Props = {
  readonly year: CampaignYear;
  readonly search: string;
  readonly where: UnitNamePart;
  readonly found: readonly Organisation[];
  /** Those of `found` that the viewer may not admit. */
  readonly own: readonly Organisation[];
  /** True if the search has further matches that were not loaded. */
  readonly more: boolean;
  readonly form: FormState;
};

/** Renders the unit search and the form that admits a unit after the deadline, with a reason shown to other users. */
export function LateAdmissionPage({ year, search, where, found, own, more, form }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = lateAdmissionMessages[language];
  const back = { href: `${routes.campaigns()}?year=${year.id}`, label: messages.back };
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={year.name} lead={messages.lead(year.year)} />
      <form method="get" action={pagePathname(pageContext)}>
        <TextField
          name="q"
          label={messages.search}
          hint={messages.searchHint}
          value={search}
          type="search"
          maxlength={80}
        />
        <Button kind={found.length > 0 ? "secondary" : "primary"}>{messages.find}</Button>
      </form>
      {search !== "" && (more || found.length === 0) && <p role="status">{more ? messages.more : messages.none}</p>}
      {search !== "" && where === "end" && (
        <p class="action">
          <a href={`${pagePathname(pageContext)}?q=${encodeURIComponent(search)}&anywhere=yes`}>{messages.anywhere}</a>
        </p>
      )}
      {own.map(({ name }) => (
        <p>{`${name}: ${messages.errors.ownUnit}.`}</p>
      ))}
      {found.length > own.length && (
        <ConfirmStep
          action={pagePathname(pageContext)}
          submitLabel={messages.act}
          values={{ q: search, ...(where === "anywhere" && { anywhere: "yes" }) }}
          back={back}
        >
          <FormFields form={form} />
          <p>{messages.then}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
}
