import { type GeneratedSlot, generatedSlots } from "../../../schemas/catalogue/slots.ts";
import type { LetterDocument } from "../../../schemas/documents/letter-document.ts";
import { Button } from "../../platform/components/button.tsx";
import { consentErrors, ConsentField } from "../../platform/components/consent.tsx";
import { ErrorSummary, CsrfField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Consent } from "../../platform/pure/consent.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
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
  readonly consent: Consent;
};

/** Renders the full report and letter for the head of the unit, with the form to confirm them. */
export const ConfirmReportPage = (props: Props) => {
  const { pageContext, unit, preparedBy, documents, seen, status, changed, consent } = props;
  const messages = reportMessages[pageContext.language].link;
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary
        language={pageContext.language}
        errors={consentErrors(consent, pageContext.language)}
      />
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
        <form method="post" action={pagePathname(pageContext)} class="confirm">
          <CsrfField pageContext={pageContext} />
          <input type="hidden" name="seen" value={seen} />
          <p>{messages.wrong(preparedBy)}</p>
          <ConsentField language={pageContext.language} label={messages.choice} consent={consent} />
          <Button kind="agree">{messages.act}</Button>
        </form>
      )}
    </Layout>
  );
};
