import { type GeneratedSlot, generatedSlots } from "../../../schemas/catalogue/slots.ts";
import type { LetterDocument } from "../../../schemas/documents/letter-document.ts";
import { Button } from "../../platform/components/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { Form, FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import type { confirmReportForm } from "./confirm-report.rules.ts";
import { LetterText } from "./letter-text.page.tsx";
import { reportMessages } from "./report.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly unit: string;
  /** Name of the person who prepared the documents. */
  readonly preparedBy: string;
  readonly documents: Readonly<Record<GeneratedSlot, LetterDocument>>;
  /** Hash of the displayed text. */
  readonly seen: string;
  readonly status: "done" | "open" | "sealed" | "unfinished";
  readonly changed: boolean;
  readonly form: StateOf<typeof confirmReportForm>;
};

/** Renders the full report and letter for the head of the unit, with the form to confirm them. */
export const ConfirmReportPage = (props: Props) => {
  const { pageContext, unit, preparedBy, documents, seen, status, changed, form } = props;
  const messages = reportMessages[pageContext.language].link;
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <FormProblems form={form} />
      {status === "done" && (
        <Notice kind="done" title={messages.doneTitle}>
          <p>{messages.done(preparedBy)}</p>
        </Notice>
      )}
      {status === "sealed" && (
        <Notice kind="info" title={messages.sealedTitle}>
          <p>{messages.sealed}</p>
        </Notice>
      )}
      {status === "unfinished" && (
        <Notice kind="info" title={messages.unfinishedTitle}>
          <p>{messages.unfinished(preparedBy)}</p>
        </Notice>
      )}
      {changed && (
        <Notice kind="warning" title={messages.changedTitle}>
          <p>{messages.changed}</p>
        </Notice>
      )}
      <PageHead
        title={status === "open" ? messages.title : unit}
        {...(status === "open" && { lead: messages.lead(preparedBy, unit) })}
      />
      {generatedSlots.map((slot) => (
        <LetterText paper={documents[slot]} />
      ))}
      {status === "open" && (
        <Form pageContext={pageContext} form={form} class="confirm">
          <input type="hidden" name="seen" value={seen} />
          <p>{messages.wrong(preparedBy)}</p>
          <FormFields form={form} />
          <Button kind="agree">{messages.act}</Button>
        </Form>
      )}
    </Layout>
  );
};
