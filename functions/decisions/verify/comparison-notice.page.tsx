import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { comparisonMessages } from "./comparison.messages.ts";
import type { FileComparison } from "./file-comparison.rules.ts";
import { RecognisedFileNotice } from "./recognised-file.page.tsx";

type ComparisonNoticeProps = {
  readonly compared: FileComparison;
};

const noticeKinds = {
  same: "done",
  appended: "problem",
  replaced: "warning",
  edited: "problem",
  different: "warning",
  linked: "warning",
} as const;

/** Renders the result of the file comparison at the top of the page. */
export function ComparisonNotice({ compared }: ComparisonNoticeProps) {
  const { language } = usePageContext();
  const messages = comparisonMessages[language];
  if (compared.outcome === "document") return <RecognisedFileNotice file={compared.file} />;
  if (compared.outcome === "before" || compared.outcome === "other") {
    const { title, next } = messages[compared.outcome];
    const { number, path } = compared.decision;
    return (
      <Notice kind="warning" title={title}>
        <p>{next(number)}</p>
        <p class="action">
          <a href={path}>{messages.seeOther(number)}</a>
        </p>
      </Notice>
    );
  }
  const { title, next } = messages[compared.outcome];
  return (
    <Notice kind={noticeKinds[compared.outcome]} title={title}>
      <p>{next}</p>
    </Notice>
  );
}
