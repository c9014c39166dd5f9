import { maxOpinionFiles, type PinnedScan } from "../../../schemas/ballots/opinion.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { FileList, FileRow } from "../../platform/components/file-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { UploadForm, type StoreForm } from "../../platform/components/upload-form.tsx";
import { filesWords } from "../../nominations/papers/files.messages.ts";
import { refusalWords } from "../../nominations/papers/refusals.messages.ts";
import type { AwaitedScan } from "./opinion.rules.ts";
import { opinionWords } from "./opinion.messages.ts";
import { scanPages, scanPageUrl } from "./scan-pages.rules.ts";

type Props = {
  readonly language: Language;
  /** Where the newest scan is shown. */
  readonly href: string;
  readonly scan: PinnedScan | undefined;
  /** Absent for whoever reads a scan that somebody else has sent. */
  readonly upload: StoreForm | undefined;
  readonly addPage: StoreForm | undefined;
  readonly awaited: AwaitedScan | undefined;
};

const scanTypes = ".pdf,.jpg,.jpeg,.png,application/pdf,image/jpeg,image/png";

/** The scan of a written opinion: what became of it, and the form that takes one. */
export const OpinionScanPart = ({ language, href, scan, upload, addPage, awaited }: Props) => {
  const words = opinionWords[language];
  const pageWords = filesWords[language];
  const pages = scan ? scanPages(scan) : [];
  const mayAdd =
    scan !== undefined && pages.length < maxOpinionFiles && awaited?.outcome !== "checking";
  return (
    <section id="scan" aria-labelledby="scan-title">
      <h2 id="scan-title">{words.scanTitle}</h2>
      <Awaited language={language} awaited={awaited} />
      {scan && (
        <FileList>
          {pages.map((page, index) => (
            <FileRow
              language={language}
              name={page.name}
              href={scanPageUrl(href, index)}
              slot={pages.length > 1 ? pageWords.pageOf(index + 1, pages.length) : undefined}
              bytes={page.size}
              pages={page.pages ?? undefined}
            />
          ))}
        </FileList>
      )}
      {upload && <p class="hint">{words.scanHint}</p>}
      {upload && awaited?.outcome !== "checking" && (
        <UploadForm
          language={language}
          name="scan"
          label={words.scanFile}
          accept={scanTypes}
          form={upload}
          act={scan ? words.replace : words.send}
        />
      )}
      {addPage && mayAdd && (
        <UploadForm
          language={language}
          name="scan-page"
          label={pageWords.addPage}
          accept={scanTypes}
          form={addPage}
          act={pageWords.addPage}
        />
      )}
    </section>
  );
};

const Awaited = ({ language, awaited }: Pick<Props, "language" | "awaited">) => {
  const words = opinionWords[language];
  switch (awaited?.outcome) {
    case undefined:
      return null;
    case "checking":
      return (
        <Notice kind="info" title={words.checking}>
          <p>{words.checkingNext}</p>
        </Notice>
      );
    case "slow":
      return (
        <Notice kind="warning" title={words.slow}>
          <p>{words.slowNext}</p>
        </Notice>
      );
    case "received": {
      const { scan } = awaited;
      if (scan.state === "accepted") return <Notice kind="done" title={words.received} />;
      const { why, next } = refusalWords(scan.reason, language);
      return (
        <Notice kind="problem" title={words.refused(scan.name)}>
          <p>
            {why} {next}
          </p>
        </Notice>
      );
    }
  }
};
