import { assetPaths } from "#functions/platform/assets/paths.ts";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { filesMessages } from "../files.messages.ts";
import type { UploadStatus } from "../files.rules.ts";

type Props = {
  readonly status: UploadStatus | undefined;
  /** Where `remove` is posted. Defaults to the page itself. */
  readonly action?: string;
};

/** Names the uploads that are being checked, and those that came too late. */
export function PendingUploads({ status, action }: Props) {
  const pageContext = usePageContext();
  if (!status) return null;
  const { pending, late, refresh } = status;
  const messages = filesMessages[pageContext.language];
  const path = pagePathname(pageContext);
  const isRefusal = pageContext.postedForm !== undefined;
  return (
    <>
      {(pending.length > 0 || refresh) && (
        <Notice kind={isRefusal ? "problem" : "info"} title={isRefusal ? messages.waitForCheck : messages.checking}>
          <p>{messages.checkingNext}</p>
          {pending.map(({ id, name }) => (
            <form class="file-acts" method="post" action={action ?? path} data-pending={id}>
              <CsrfField />
              <input type="hidden" name="remove" value={id} />
              <strong class="as-typed">{name}</strong>
              <button class="plain" type="submit">
                {messages.remove}
                <span class="hidden"> – {name}</span>
              </button>
            </form>
          ))}
          <p class="action">
            <a href={path}>{messages.lookAgain}</a>
          </p>
        </Notice>
      )}
      {pending.length > 0 && <script src={assetPaths.pending} defer></script>}
      {late.length > 0 && (
        <Notice kind="warning" title={messages.late}>
          {late.map(({ id, name }) => (
            <p class="as-typed" data-late={id}>
              <strong>{name}</strong>
            </p>
          ))}
          <p>{messages.lateNext}</p>
        </Notice>
      )}
    </>
  );
}
