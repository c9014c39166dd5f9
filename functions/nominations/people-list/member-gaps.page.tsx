import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { MemberGaps } from "../submit/member-gaps.rules.ts";
import { memberGapMessages } from "./member-gaps.messages.ts";

/** Names the members whom the list will leave behind, and counts those of whom that is not known. */
export function MemberGapNotices({ gaps }: { readonly gaps: MemberGaps | undefined }) {
  const messages = memberGapMessages[usePageContext().language];
  const { withGap = [], unchecked = [] } = gaps ?? {};
  return (
    <>
      {withGap.length > 0 && (
        <Notice kind="warning" title={messages.withGap(withGap.length)}>
          <p>{messages.withGapNext}</p>
          {withGap.map(({ id, nominee }) => (
            <p class="action">
              <a href={routes.nomination(id)}>{nominee.name}</a>
            </p>
          ))}
        </Notice>
      )}
      {unchecked.length > 0 && (
        <Notice kind="info" title={messages.unchecked(unchecked.length)}>
          <p>{messages.uncheckedNext}</p>
        </Notice>
      )}
    </>
  );
}
