import type { QrCodeShape } from "#schemas/documents/document.ts";
import { issuedMessages } from "../../messages/issued.messages.ts";
import { usePageContext } from "../use-page-context.ts";
import { QrCode } from "./qr-code.tsx";

type Props = { readonly url: string; readonly code: QrCodeShape };

export function VerifyCard({ url, code }: Props) {
  const { language } = usePageContext();
  const messages = issuedMessages[language];
  return (
    <div class="card">
      <div class="code">
        <QrCode label={messages.qrCode} code={code} />
        <div>
          <h2>{messages.verifyTitle}</h2>
          <p class="muted">{messages.verifyLead}</p>
          <p class="action">
            <a href={url}>{url}</a>
          </p>
        </div>
      </div>
    </div>
  );
}
