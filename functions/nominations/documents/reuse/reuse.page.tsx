import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { reuseMessages } from "./reuse.messages.ts";
import { identifyPaper, type ReuseOffer } from "./reuse.rules.ts";

type Props = { readonly nomination: Nomination; readonly offer: ReuseOffer };

/** The system cannot read whom an uploaded paper names, so it asks, and links to the paper. */
export function ReuseForm({ nomination, offer: { slot, lender, files } }: Props) {
  const messages = reuseMessages[usePageContext().language];
  const paper = messages.papers[slot];
  return (
    <form method="post" action={routes.nominationFiles(nomination.id)}>
      <CsrfField />
      <input type="hidden" name="reuse" value={slot} />
      <input type="hidden" name="lender" value={lender.id} />
      <input type="hidden" name="paper" value={identifyPaper(files, slot)} />
      <p class="hint">{messages.ask(paper, labelNominee(lender.nominee), labelNominee(nomination.nominee))}</p>
      <div class="file-acts">
        {files.map(({ id }, index) => (
          <a href={routes.nominationFile(lender.id, id)} target="_blank">
            {messages.view(paper)}
            {files.length > 1 && ` (${index + 1}/${files.length})`}
          </a>
        ))}
      </div>
      <Button kind="secondary">{messages.act(paper)}</Button>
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
