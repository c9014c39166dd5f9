import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Id } from "#schemas/primitives.ts";
import { receiptMessages } from "./receipts.messages.ts";
import { formatReceipt } from "./receipts.rules.ts";

type Props = { readonly sessionId: Id; readonly receipt: string; readonly isVoid: boolean };

/** Its page must not link to the form that checks a receipt: the code is gone once she leaves. */
export function NewReceiptNotice({ sessionId, receipt, isVoid }: Props) {
  const messages = receiptMessages[usePageContext().language];
  return (
    <Notice kind="done" title={messages.cast.title}>
      <p>
        {!isVoid && <strong>{messages.cast.counts}</strong>} {messages.cast.optional}
      </p>
      <p>
        {messages.receipt}: <strong class="receipt">{formatReceipt(receipt)}</strong>
      </p>
      <p>
        {messages.cast.session}: <code>{sessionId}</code>
      </p>
      <p>{messages.cast.use}</p>
    </Notice>
  );
}

/** For a link that has ended since it voted, as when its ballot was the last before a second round. */
export function NewReceiptPage(props: Props) {
  const messages = receiptMessages[usePageContext().language];
  return (
    <Layout title={messages.cast.title} script="secret">
      <PageHead title={messages.receipt} />
      <NewReceiptNotice {...props} />
    </Layout>
  );
}
