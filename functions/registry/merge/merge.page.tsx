import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { mergeMessages } from "./merge.messages.ts";
import type { mergeForm } from "./merge.rules.ts";

type Props = {
  readonly form: StateOf<typeof mergeForm>;
  /** Ids of the alliances that are not offered. */
  readonly unmergeable: readonly string[];
  /** Successor alliances of mergers that have not taken effect yet. */
  readonly planned: readonly Organisation[];
};

/** Renders the merger form: the alliances to merge, the successor's name and the effective date. */
export function MergePage({ form, unmergeable, planned }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = mergeMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead} />
      <ConfirmStep
        draftChoices
        action={pagePathname(pageContext)}
        submitLabel={messages.previewButton}
        back={{ href: routes.registrySection("mergers"), label: messages.back }}
      >
        <FormField form={form} name="members" omit={unmergeable} />
        <FormField form={form} name="lead" omit={unmergeable} />
        <FormFields form={form} names={["name", "province", "from", "reason"]} />
      </ConfirmStep>
      {planned.length > 0 && (
        <section aria-labelledby="planned">
          <h2 id="planned">{messages.planned}</h2>
          <ul class="action">
            {planned.map(({ id, name, from }) => (
              <li>
                <a href={routes.registryMerger(id)}>{`${name}, ${formatShortDate(from)}`}</a>
              </li>
            ))}
          </ul>
        </section>
      )}
    </Layout>
  );
}
