import { citeLine } from "#functions/nominations/dispatch/citations.rules.ts";
import { formatAnswerCitation } from "#functions/nominations/dossier/submission-facts.messages.ts";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { asksSwap } from "#functions/submissions/renumber/renumbering.rules.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { correctionPath } from "#schemas/routes/correction-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { LineList } from "../entry-lists.page.tsx";
import { correctionMessages } from "./correction.messages.ts";
import { type CorrectedLine, formatLine } from "./correction.rules.ts";

type Props = CorrectedLine & {
  readonly unit: Organisation;
  readonly form: FormState;
  /** A correction of this line that somebody entered meanwhile. */
  readonly openId: Id | undefined;
};

export function CorrectionPage({ unit, submission, line, others, isPaperOnly, form, openId }: Props) {
  const { language } = usePageContext();
  const messages = correctionMessages[language];
  const citation = formatAnswerCitation({ ...line.answer, ...citeLine(submission, line.answer) }, language);
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={unit.name} lead={messages.lead} />
      {openId !== undefined && (
        <p class="action">
          <a href={routes.earlierAward(openId)}>{messages.openIt}</a>
        </p>
      )}
      <SummaryList
        rows={[
          {
            label: messages.paper,
            value: isPaperOnly ? citation : <a href={routes.submission(submission.id)}>{citation}</a>,
          },
          { label: messages.before, value: formatLine({ ...line, award: line.granted?.award }, language) },
        ]}
      />
      <Form form={form} action={correctionPath(submission, line.entry)}>
        <FormFields
          form={form}
          names={[
            "name",
            "whose",
            "salutation",
            "position",
            "merit",
            "award",
            "number",
            ...(asksSwap(form) ? ["swaps"] : []),
            "date",
            "wholePaper",
          ]}
        />
        <LineList lines={others} />
        <FormFields form={form} names={["reason"]} />
        <div class="acts">
          <Button>{messages.act}</Button>
        </div>
      </Form>
    </Layout>
  );
}
