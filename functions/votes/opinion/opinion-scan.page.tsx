import { maxOpinionFiles, type PinnedScan } from "../../../schemas/ballots/opinion.ts";
import { assetPaths } from "../../platform/assets/paths.ts";
import { FileList, FileRow } from "../../platform/components/documents/file-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import {
  UploadExpiryNote,
  UploadForm,
  type PresignedUploadForm,
} from "../../platform/components/forms/upload-form.tsx";
import { Viewer } from "../../platform/components/documents/viewer.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { filesMessages } from "../../nominations/documents/files.messages.ts";
import { describeFileRefusal } from "../../nominations/documents/refusals.messages.ts";
import type { ScanUploadStatus } from "./opinion.rules.ts";
import { opinionMessages } from "./opinion.messages.ts";
import { scanPages, scanPageUrl } from "./scan-pages.rules.ts";

type Props = {
  /** URL of the newest scan. */
  readonly href: string;
  readonly scan: PinnedScan | undefined;
  /** The upload form. Absent for the second reader, who may not replace the scan. */
  readonly upload: PresignedUploadForm | undefined;
  readonly addPage: PresignedUploadForm | undefined;
  readonly uploadStatus: ScanUploadStatus | undefined;
};

const scanTypes = ".pdf,.jpg,.jpeg,.png,.webp,application/pdf,image/jpeg,image/png,image/webp";

/** Renders a written opinion's scan with its upload status and upload forms. */
export const OpinionScanSection = ({ href, scan, upload, addPage, uploadStatus }: Props) => {
  const { language } = usePageContext();
  const messages = opinionMessages[language];
  const pageMessages = filesMessages[language];
  const pages = scan ? scanPages(scan) : [];
  const mayAdd =
    scan !== undefined && pages.length < maxOpinionFiles && uploadStatus?.outcome !== "checking";
  return (
    <section id="scan" aria-labelledby="scan-title">
      <h2 id="scan-title">{messages.scanTitle}</h2>
      <UploadStatusNotice uploadStatus={uploadStatus} />
      {scan && (
        <FileList>
          {pages.map((page, index) => (
            <FileRow
              name={page.name}
              href={scanPageUrl(href, index)}
              slot={pages.length > 1 ? pageMessages.pageOf(index + 1, pages.length) : undefined}
              bytes={page.size}
              pages={page.pages ?? undefined}
              newTab
            >
              <Viewer
                href={scanPageUrl(href, index)}
                title={`${index + 1}. ${page.name}`}
                isPdf={page.type === "pdf"}
              />
            </FileRow>
          ))}
        </FileList>
      )}
      {scan && <script src={assetPaths.viewer} defer></script>}
      {upload && <p class="hint">{messages.scanHint}</p>}
      {upload && uploadStatus?.outcome !== "checking" && (
        <UploadForm
          name="scan"
          label={messages.scanFile}
          accept={scanTypes}
          form={upload}
          submitLabel={scan ? messages.replace : messages.send}
        />
      )}
      {addPage && mayAdd && (
        <UploadForm
          name="scan-page"
          label={messages.scanFile}
          chooseLabel={pageMessages.addPage}
          accept={scanTypes}
          form={addPage}
          submitLabel={pageMessages.addPage}
        />
      )}
      {(upload ?? addPage) && <UploadExpiryNote />}
    </section>
  );
};

const UploadStatusNotice = ({ uploadStatus }: Pick<Props, "uploadStatus">) => {
  const { language } = usePageContext();
  const messages = opinionMessages[language];
  switch (uploadStatus?.outcome) {
    case undefined:
      return null;
    case "checking":
      return (
        <Notice kind="info" title={messages.checking}>
          <p>{messages.checkingNext}</p>
        </Notice>
      );
    case "slow":
      return (
        <Notice kind="warning" title={messages.slow}>
          <p>{messages.slowNext}</p>
        </Notice>
      );
    case "received": {
      const { scan } = uploadStatus;
      if (scan.state === "accepted") return <Notice kind="done" title={messages.received} />;
      const { why, next } = describeFileRefusal(scan.reason, language);
      return (
        <Notice kind="problem" title={messages.refused(scan.name)}>
          <p>
            {why} {next}
          </p>
        </Notice>
      );
    }
  }
};
