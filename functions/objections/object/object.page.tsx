import { describeWhoKnowsObjector } from "#functions/nominations/dossier/objections.rules.ts";
import { SubmitScope, Button } from "#functions/platform/components/forms/button.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { HelpLine } from "#functions/platform/components/help-line.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { toLocalDate, formatLongDate } from "#schemas/values/dates.ts";
import { objectionFormMessages } from "./object.messages.ts";
import type { objectionForm } from "./object.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly unit: string;
  readonly form: StateOf<typeof objectionForm>;
};

/**
 * Renders the objection form: the nominee and award, then fields for the objection and the objector's contact details.
 */
export function ObjectionFormPage({ nomination, unit, form }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = objectionFormMessages[language];
  const { nominee, award, published, updatedAt } = nomination;
  const until = formatLongDate(toLocalDate(published?.until ?? updatedAt), language);
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead(until)} />
      <SummaryList
        rows={[
          { label: messages.nominee, value: labelNominee(nominee) },
          ...(nominee.name === unit ? [] : [{ label: messages.unit, value: unit }]),
          { label: messages.award, value: getAward(award).name[language] },
        ]}
      />
      <form method="post" action={pagePathname(pageContext)}>
        <FormFields form={form} />
        <p>
          {describeWhoKnowsObjector(nomination, language)} {messages.readers}
        </p>
        <div class="acts">
          <SubmitScope action={pagePathname(pageContext)}>
            <Button>{messages.act}</Button>
          </SubmitScope>
          <a href={routes.nominees()}>{messages.back}</a>
        </div>
      </form>
    </Layout>
  );
}

type OutcomeProps = {
  readonly outcome: "over" | "sent" | "stood";
  /** The objection that came too late. */
  readonly unsaved?: StateOf<typeof objectionForm>;
};

/**
 * Renders the outcome of an objection: `sent`, `stood` (this address had already objected) or `over` (the nominee is no
 * longer open to objections).
 */
export function ObjectionOutcomePage({ outcome, unsaved }: OutcomeProps) {
  const { language, helpLine } = usePageContext();
  const messages = objectionFormMessages[language];
  return (
    <Layout title={messages[`${outcome}Title`]}>
      <PageHead title={messages[`${outcome}Title`]} lead={messages[outcome]} />
      {outcome === "stood" && (
        <p>
          <HelpLine line={helpLine} />
        </p>
      )}
      {unsaved && <UnsavedInput form={unsaved} />}
      <p class="action">
        <a href={routes.nominees()}>{messages.back}</a>
      </p>
    </Layout>
  );
}
