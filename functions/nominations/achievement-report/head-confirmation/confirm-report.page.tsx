import { Fold } from "#functions/platform/components/fold.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import type { GeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import type { LetterDocument } from "#schemas/documents/letter-document.ts";
import { nameDocuments, reportMessages } from "../../letters/report.messages.ts";
import type { confirmReportForm, returnReportForm } from "./confirm-report.rules.ts";
import { LetterText } from "./letter-text.page.tsx";

type Props = {
  readonly unit: string;
  /** Name of the person who prepared the documents. */
  readonly preparedBy: string;
  readonly documents: Readonly<Record<GeneratedSlot, LetterDocument>>;
  readonly toConfirm: readonly GeneratedSlot[];
  /** Hash of the displayed text. */
  readonly seen: string;
  readonly status: "done" | "open" | "not-editable" | "unfinished";
  readonly changed: boolean;
  /** The rows of the report's table: label, last year, this year, change. */
  readonly figures: readonly (readonly string[])[];
  /** The reason, if the head has sent this report back. */
  readonly returned: string | undefined;
  readonly returnForm: StateOf<typeof returnReportForm>;
  readonly form: StateOf<typeof confirmReportForm>;
};

const toFigureRow = ([label = "", before = "", now = ""]: readonly string[]) => ({
  label,
  value: (
    <>
      <strong>{now}</strong> {/\d/.test(before) && <span class="facts">{reportMessages.vi.link.lastYear(before)}</span>}
    </>
  ),
});

/** Shows the head of a unit the figures, with the full text one tap away. */
export function ConfirmReportPage(props: Props) {
  const { language } = usePageContext();
  const { unit, preparedBy, documents, seen, status, changed, form, returnForm } = props;
  const messages = reportMessages[language].link;
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <FormProblems form={returnForm} />
      {status === "open" && props.returned !== undefined && (
        <Notice kind="done" title={messages.sendBack.done(preparedBy)}>
          <p class="as-typed">“{props.returned}”</p>
        </Notice>
      )}
      {status === "done" && (
        <Notice kind="done" title={messages.doneTitle}>
          <p>{messages.done(preparedBy)}</p>
        </Notice>
      )}
      {status === "not-editable" && (
        <Notice kind="info" title={messages.notEditableTitle}>
          <p>{messages.notEditable}</p>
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
        {...(status === "open" && {
          lead: messages.lead(preparedBy, unit, nameDocuments(props.toConfirm, language)),
        })}
      />
      <div class="card">
        <div lang="vi">
          <SummaryList rows={props.figures.map(toFigureRow)} />
        </div>
        {props.toConfirm.map((slot) => (
          <Fold title={reportMessages[language].read[slot]}>
            <LetterText paper={documents[slot]} />
          </Fold>
        ))}
      </div>
      {status === "open" && (
        <>
          <Form form={form} class="confirm">
            <input type="hidden" name="seen" value={seen} />
            <input type="hidden" name="documents" value={props.toConfirm.join(" ")} />
            <FormFields form={form} />
            <Button kind="agree">{messages.act}</Button>
          </Form>
          <Fold title={messages.sendBack.title} open={returnForm.errors.length > 0}>
            <Form form={returnForm}>
              <input type="hidden" name="answer" value="return" />
              <p>{messages.sendBack.consequence(preparedBy)}</p>
              <FormFields form={returnForm} />
              <p>
                <Button kind="secondary">{messages.sendBack.act}</Button>
              </p>
            </Form>
          </Fold>
        </>
      )}
    </Layout>
  );
}
