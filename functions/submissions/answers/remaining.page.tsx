import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { getSubmissionMessages } from "../submission.messages.ts";

export type RemainingProps = {
  /** The alliance's other dossiers that still lack a paper. Undefined if there are none. */
  readonly remaining?: { readonly count: number; readonly isCut: boolean } | undefined;
};

export function RemainingNotice({ remaining }: RemainingProps) {
  const pageContext = usePageContext();
  if (!remaining) return null;
  const messages = getSubmissionMessages(pageContext.language);
  const listPath = pagePathname(pageContext).replace(/\/[^/]+$/u, "");
  return (
    <Notice kind="warning" title={messages.waiting(remaining.count, remaining.isCut)}>
      <p>
        <ButtonLink href={listPath} kind="secondary">
          {messages.prepareRest}
        </ButtonLink>
      </p>
    </Notice>
  );
}
