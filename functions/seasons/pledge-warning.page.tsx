import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { type PledgeWarning, warnedFieldName } from "./pledge-warning.rules.ts";
import { seasonMessages } from "./season.messages.ts";

export function PledgeWarningNotice({ warning }: { readonly warning: PledgeWarning | undefined }) {
  const { title, unopened, elsewhere } = seasonMessages[usePageContext().language].unpledged;
  return (
    <>
      <input type="hidden" name={warnedFieldName} value={warning?.key ?? ""} />
      {warning && !warning.isOnlyHinted && (
        <Notice kind="warning" title={title}>
          <p>{warning.registered === undefined ? unopened : elsewhere(warning.registered)}</p>
        </Notice>
      )}
    </>
  );
}
