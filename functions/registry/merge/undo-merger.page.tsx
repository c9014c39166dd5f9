import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Merger } from "#schemas/rules/registry/merger.rules.ts";
import { formatLongDate } from "#schemas/values/dates.ts";
import { mergeMessages } from "./merge.messages.ts";

type Props = {
  readonly merges: Merger;
  /** True if one of the alliances has a cluster voter, so that a second approval is needed. */
  readonly needsApproval: boolean;
  readonly form: FormState;
  /** Identifies this rendering of the form, so that resubmitting it creates no second proposal. */
  readonly formVersion: string;
  readonly noApprover?: boolean;
};

/** Renders a merger that has not taken effect yet, with the form that cancels it. */
export function UndoMergerPage({ merges, needsApproval, form, formVersion, noApprover = false }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = mergeMessages[language];
  const { preview, undo } = messages;
  const { heir: successor, before: predecessorNames } = merges;
  return (
    <Layout title={undo.title}>
      <FormProblems form={form} />
      {noApprover && (
        <Notice kind="problem" title={preview.alone}>
          <p>{preview.aloneNext}</p>
        </Notice>
      )}
      <PageHead title={undo.title} lead={undo.lead} />
      <SummaryList
        rows={[
          { label: preview.before, value: predecessorNames.join("\n") },
          { label: preview.after, value: `${successor.name}, ${successor.province}` },
          { label: preview.from, value: formatLongDate(successor.from, language) },
        ]}
      />
      <ConfirmStep
        action={pagePathname(pageContext)}
        submitLabel={needsApproval ? undo.propose : undo.act}
        kind="danger"
        back={{ href: routes.newMerger(), label: messages.title }}
      >
        <input type="hidden" name="shown" value={formVersion} />
        <FormFields form={form} />
        {needsApproval && <p>{preview.approvalNote}</p>}
      </ConfirmStep>
    </Layout>
  );
}
