import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { describeRepeats, repeatMessages } from "./repeats.messages.ts";
import type { Repeat } from "./repeats.rules.ts";

/** Tells a dossier's reviewer that a sent list names its nominee. */
export function ListedNotice({ repeats = [] }: { readonly repeats: readonly Repeat[] | undefined }) {
  const { language } = usePageContext();
  return repeats.length === 0 ? null : (
    <Notice kind="warning" title={repeatMessages[language].listed}>
      <p>{describeRepeats(repeats, language)}</p>
    </Notice>
  );
}
