import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { ReturnElsewhere } from "#schemas/nominations/concern.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { describePapersOfOneFile, describeReturnElsewhere, reuseMessages } from "./reuse.messages.ts";
import { identifyPaper, type ReuseOffer } from "./reuse.rules.ts";

type Props = {
  readonly uploadUrl: string;
  /** Whom the paper must name: a nominee, or the people of a list. */
  readonly named: string;
  readonly offer: ReuseOffer;
};

/** The system cannot read whom an uploaded paper names, so it asks, and links to the paper. */
export function ReuseForm({ uploadUrl, named, offer: { slot, lender, files, isCorrection } }: Props) {
  const messages = reuseMessages[usePageContext().language];
  const paper = messages.papers[slot];
  return (
    <form method="post" action={uploadUrl}>
      <CsrfField />
      <input type="hidden" name="reuse" value={slot} />
      <input type="hidden" name="lender" value={lender.id} />
      <input type="hidden" name="paper" value={identifyPaper(files, slot)} />
      <p class="hint">
        {messages.ask(isCorrection ? messages.another(paper) : paper, labelNominee(lender.nominee), named)}
      </p>
      <div class="file-acts">
        {files.map(({ id }, index) => (
          <a href={routes.nominationFile(lender.id, id)} target="_blank">
            {messages.view(paper)}
            {files.length > 1 && ` (${index + 1}/${files.length})`}
          </a>
        ))}
      </div>
      <Button kind="secondary">{isCorrection ? messages.replace(paper) : messages.act(paper)}</Button>
    </form>
  );
}

export function ReuseRefusedNotice() {
  const messages = reuseMessages[usePageContext().language];
  return (
    <Notice kind="warning" title={messages.refused} takesFocus>
      <p>{messages.refusedNext}</p>
    </Notice>
  );
}

export function ReturnElsewhereNotice({ cause }: { readonly cause: ReturnElsewhere | undefined }) {
  const { language } = usePageContext();
  const messages = reuseMessages[language];
  return cause ? (
    <Notice kind="warning" title={messages.returnedTitle}>
      <p class="as-typed">{describeReturnElsewhere(cause, language)}</p>
      <p>{messages.returnedNext}</p>
    </Notice>
  ) : null;
}

export function OneFileNotice({ groups }: { readonly groups: readonly (readonly Slot[])[] }) {
  const { language } = usePageContext();
  const messages = reuseMessages[language];
  return groups.length === 0 ? null : (
    <Notice kind="warning" title={messages.oneFileTitle}>
      {groups.map((group) => (
        <p>{describePapersOfOneFile(group, language)}</p>
      ))}
      <p>{messages.oneFileNext}</p>
    </Notice>
  );
}
