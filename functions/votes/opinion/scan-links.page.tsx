import { filesMessages } from "#functions/nominations/documents/files.messages.ts";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { PinnedScan } from "#schemas/ballots/opinion.ts";
import { opinionMessages } from "./opinion.messages.ts";
import { scanPages, scanPageUrl } from "./scan-pages.rules.ts";

type Props = {
  readonly href: string;
  readonly scan: PinnedScan;
};

export function ScanLinks({ href, scan }: Props) {
  const { language } = usePageContext();
  return (
    <>
      {scanPages(scan).map((_, index, pages) => (
        <p class="action">
          <a href={scanPageUrl(href, index)} target="_blank" rel="noopener noreferrer">
            {opinionMessages[language].seeScan}
            {pages.length > 1 && ` – ${filesMessages[language].pageOf(index + 1, pages.length)}`}
          </a>
        </p>
      ))}
    </>
  );
}
