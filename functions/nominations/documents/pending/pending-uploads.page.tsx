import { assetPaths } from "#functions/platform/assets/paths.ts";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { Language } from "#schemas/primitives.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import { filesMessages } from "../files.messages.ts";
import type { UploadStatus } from "../files.rules.ts";
import type { UnfinishedPaper } from "../pages/unfinished.rules.ts";

type Props = {
  readonly status: UploadStatus | undefined;
  /** Where its buttons post. Defaults to the page itself. */
  readonly action?: string;
};

/** Names the uploads that are being checked, the documents that lack files, and the uploads that came too late. */
export function PendingUploads({ status, action }: Props) {
  const pageContext = usePageContext();
  if (!status) return null;

  const { pending, late, unfinished, refresh } = status;
  const messages = filesMessages[pageContext.language];
  const path = pagePathname(pageContext);
  const isRefusal = pageContext.postedForm !== undefined;
  const isChecked = ({ slot }: UnfinishedPaper) => !refresh && !pending.some((upload) => upload.slot === slot);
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
      {unfinished.filter(isChecked).map((paper) => (
        <UnfinishedNotice paper={paper} action={action ?? path} />
      ))}
      {late.length > 0 && (
        <Notice kind="warning" title={messages.late}>
          {late.map(({ id, name }) => (
            <p class="as-typed" data-late={id}>
              <strong>{name}</strong>
            </p>
          ))}
          <p>{messages.lateNext}</p>
          <form method="post" action={action ?? path}>
            <CsrfField />
            <input type="hidden" name="late" value="yes" />
            {late.map(({ id }) => (
              <input type="hidden" name="remove" value={id} />
            ))}
            <button class="plain" type="submit">
              {messages.dismiss}
            </button>
          </form>
        </Notice>
      )}
    </>
  );
}

/** Other records only borrow a dossier's slots: a province's signed decision is no submission letter. */
function namePaper({ slot, arrived: [page] }: UnfinishedPaper, language: Language): string {
  const kind = (page && parseIdKind(page.nominationId)) ?? "nomination";
  const isOfDossier = kind === "nomination" || kind === "people-list";
  return isOfDossier ? slots[slot][language] : filesMessages[language].unfinished.upload;
}

function UnfinishedNotice({ paper, action }: { readonly paper: UnfinishedPaper; readonly action: string }) {
  const { language, postedForm } = usePageContext();
  const messages = filesMessages[language].unfinished;
  const { slot, arrived, missing, old } = paper;
  return (
    <Notice kind={postedForm ? "problem" : "warning"} title={messages.title(namePaper(paper, language), missing)}>
      <p class="as-typed">{messages.arrived(arrived.map(({ name }) => name).join(", "))}</p>
      <p>
        {old.length > 0 && `${messages.oldStays} `}
        {messages.next}
      </p>
      <form class="acts" method="post" action={action} data-unfinished={slot}>
        <CsrfField />
        <input type="hidden" name="finish" value={arrived[0]?.id} />
        {old.length > 0 && (
          <Button kind="secondary" name="keep" value="old">
            {messages.keepOld}
          </Button>
        )}
        <Button kind="secondary">{(old.length > 0 ? messages.replaceWith : messages.accept)(arrived.length)}</Button>
      </form>
    </Notice>
  );
}
