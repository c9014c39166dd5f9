import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { LostWork } from "#schemas/runtime/operation.ts";
import { lostWorkMessages } from "./lost-work.messages.ts";

type Props = { readonly loss: LostWork; readonly missing: "link" | "receipt" };

/** Says that a restore, and not the reader, may be the reason why something was not found. */
export function LostWorkNotice({ loss, missing }: Props) {
  const messages = lostWorkMessages[usePageContext().language];
  return (
    <Notice kind="warning" title={messages.title}>
      <p>{messages.period(loss)}</p>
      <p>{messages[missing]}</p>
    </Notice>
  );
}
