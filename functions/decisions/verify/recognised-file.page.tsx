import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { recognisedFileMessages } from "./recognised-file.messages.ts";
import type { VisitorFileIdentity } from "./recognised-file.rules.ts";

type Props = { readonly file: VisitorFileIdentity };

/** Says what kind of document a file is. It prints no text from the file. */
export function RecognisedFileNotice({ file }: Props) {
  const { language } = usePageContext();
  const messages = recognisedFileMessages[language];
  const { kind, isOnRecord, decision, certificates } = file;
  const title = (isOnRecord ? messages.onRecord : messages.claimed)(messages.kinds[kind]);
  return (
    <Notice kind={noticeKind(file)} title={title}>
      {certificates && decision && (
        <p>
          {messages.count(certificates.count, decision.number)}{" "}
          <strong>{messages.statuses[certificates.status]}</strong>
        </p>
      )}
      <p>{isOnRecord ? messages.unchanged : messages.notOnRecord}</p>
      <p class="action">{decision ? <a href={decision.path}>{messages.see(decision.number)}</a> : messages.private}</p>
    </Notice>
  );
}

function noticeKind({ kind, isOnRecord, certificates }: VisitorFileIdentity) {
  const status = certificates?.status ?? "current";
  if (status === "revoked" || status === "unlisted") return "problem";
  return isOnRecord && status === "current" && kind !== "draft" ? "done" : "warning";
}
