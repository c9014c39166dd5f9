import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { receiptMessages } from "./receipts.messages.ts";
import { formatReceipt } from "./receipts.rules.ts";

type Props = { readonly sessionId: Id; readonly receipt: string };

export function NewReceiptNotice({ sessionId, receipt }: Props) {
  const messages = receiptMessages[usePageContext().language];
  return (
    <Notice kind="done" title={messages.cast.title}>
      <p>{messages.cast.lead}</p>
      <p>
        {messages.receipt}: <strong class="receipt">{formatReceipt(receipt)}</strong>
      </p>
      <p>
        <strong>{messages.cast.keep}</strong> {messages.cast.use}
      </p>
      <p>
        {messages.cast.session}: <code>{sessionId}</code>
      </p>
    </Notice>
  );
}

/** For a link that has ended since it voted, as when its ballot was the last before a second round. */
export function NewReceiptPage(props: Props) {
  const messages = receiptMessages[usePageContext().language];
  return (
    <Layout title={messages.cast.title}>
      <PageHead title={messages.receipt} />
      <NewReceiptNotice {...props} />
      <p class="action">
        <a href={`${routes.receipts()}?session=${props.sessionId}`}>{messages.link}</a>
      </p>
    </Layout>
  );
}
