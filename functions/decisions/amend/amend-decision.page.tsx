import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import { routes } from "#schemas/routes/routes.ts";
import { DecisionText } from "../document/decision-text.page.tsx";
import type { AmendFormSpec } from "./amend-form.rules.ts";
import { amendMessages } from "./amend.messages.ts";

/** Props shared by the amendment form and its preview page. */
export type AmendView = AmendFormSpec & {
  readonly decisionId: string;
  /** Formatted number of the decision being amended. */
  readonly number: string;
  readonly subject: string;
  readonly form: FormState;
  /** Pre-generated id of the amending decision, which makes submitting idempotent. */
  readonly formId: string;
};

const getFormPath = ({ decisionId, act, only }: AmendView): string =>
  routes.decisionAmendment(decisionId, act) + (only ? `?nomination=${only.nominationId}` : "");

/** Renders the form for correcting, changing or revoking an issued decision. */
export function AmendDecisionPage(view: AmendView) {
  const { language } = usePageContext();
  const { act, decisionId, number, subject, form, formId, only } = view;
  const messages = amendMessages[language];
  const title = messages.titles[act](number);
  return (
    <Layout title={title}>
      <FormProblems form={form} />
      <PageHead title={title} caption={subject} lead={messages.leads[act]} />
      {only && (
        <Notice kind="info" title={only.line.name}>
          <p>{[only.line.kind, only.line.place].filter(Boolean).join(", ")}</p>
          <p>{messages.one.revoke.hint}</p>
        </Notice>
      )}
      <Form form={form} action={getFormPath(view)}>
        <input type="hidden" name="decision" value={formId} />
        {act === "revoke" ? (
          !only && <FormField form={form} name="scope" more={{ named: <FormField form={form} name="who" /> }} />
        ) : (
          <ChangeRows {...view} />
        )}
        <FormFields form={form} names={["reason", "basis", "askedBy"]} />
        <div class="acts">
          <Button name="action" value="preview">
            {messages.preview}
          </Button>
          {only ? (
            <a href={routes.nomination(only.nominationId)}>{messages.one.back}</a>
          ) : (
            <a href={routes.decision(decisionId)}>{messages.back}</a>
          )}
        </div>
      </Form>
      {only && (
        <p class="action">
          <a href={routes.decisionAmendment(decisionId, act)}>{messages.one.several}</a>
        </p>
      )}
    </Layout>
  );
}

/** Renders one fieldset per change, and a button that adds another. */
function ChangeRows({ rows, form, only }: AmendView) {
  const { language } = usePageContext();
  const messages = amendMessages[language];
  return (
    <>
      {rows.map((index) => (
        <fieldset class="field">
          <legend>{messages.change(index + 1)}</legend>
          <FormFields form={form} names={[...(only ? [] : [`nominee-${index}`]), `part-${index}`, `to-${index}`]} />
        </fieldset>
      ))}
      <p>
        <Button kind="secondary" name="action" value="more">
          {messages.more}
        </Button>
      </p>
    </>
  );
}

/** Renders the draft of an amending decision, with buttons to send it to the chairman or edit it. */
export function AmendPreviewPage(
  view: AmendView & { readonly paper: DecisionDocument; readonly questions: FormState },
) {
  const { language } = usePageContext();
  const { act, number, form, formId, paper, questions } = view;
  const messages = amendMessages[language];
  return (
    <Layout title={messages.previewTitle}>
      <FormProblems form={questions} />
      <PageHead title={messages.previewTitle} caption={messages.titles[act](number)} lead={messages.previewLead} />
      <DecisionText paper={paper} />
      <Form form={form} class="confirm" action={getFormPath(view)}>
        <h2>{messages.sendTitle}</h2>
        <p>{messages.consequence}</p>
        <FormFields form={questions} />
        <input type="hidden" name="decision" value={formId} />
        {[...form.input].map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <div class="acts">
          <Button name="action" value="send">
            {messages.send}
          </Button>
          <Button kind="secondary" name="action" value="edit">
            {messages.edit}
          </Button>
        </div>
      </Form>
    </Layout>
  );
}
