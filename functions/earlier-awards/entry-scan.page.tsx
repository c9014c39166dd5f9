import { wasSentBefore } from "#functions/nominations/documents/pages/batches.rules.ts";
import { describeFileRefusal } from "#functions/nominations/documents/refusals.messages.ts";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { type PresignedUploadForm, UploadForm } from "#functions/platform/components/forms/upload-form.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { listScanPages } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { routes } from "#schemas/routes/routes.ts";
import { earlierAwardMessages } from "./earlier-awards.messages.ts";

const scanTypes = ".pdf,.jpg,.jpeg,.png,application/pdf,image/jpeg,image/png";

type Props = {
  readonly entry: EarlierAward;
  readonly form: FormState;
  /** Set while the scan can change. */
  readonly upload: PresignedUploadForm | undefined;
};

export function EntryScan({ entry, form, upload }: Props) {
  const { language } = usePageContext();
  const messages = earlierAwardMessages[language];
  const pages = listScanPages(entry);
  if (pages.length === 0 && !upload) return null;

  return (
    <section aria-labelledby="scan">
      <h2 id="scan">{messages.scan}</h2>
      {upload && <RefusedFile files={entry.files} />}
      {pages.length > 0 && (
        <FileList>
          {pages.map(({ id, name, size, pages: count }) => (
            <FileRow
              name={name}
              isReplaceable={upload !== undefined}
              href={routes.earlierAwardFile(entry.id, id)}
              bytes={size}
              pages={count ?? undefined}
            >
              {upload && (
                <Form form={form}>
                  <Button kind="secondary" name="remove" value={id}>
                    {messages.removePage}
                  </Button>
                </Form>
              )}
            </FileRow>
          ))}
        </FileList>
      )}
      {upload && (
        <>
          <p class="hint">{messages.scanHint}</p>
          <UploadForm
            name="scan"
            label={messages.scan}
            accept={scanTypes}
            form={upload}
            submitLabel={messages.upload}
          />
        </>
      )}
    </section>
  );
}

/** A refusal stays until its sender has sent another file since. */
function RefusedFile({ files }: Pick<EarlierAward, "files">) {
  const { language } = usePageContext();
  const refused = files.findLast((file) => file.state === "refused");
  if (!refused) return null;

  const laterFiles = files.slice(files.lastIndexOf(refused) + 1);
  if (laterFiles.some((file) => !wasSentBefore(file, refused.receivedAt))) return null;

  const messages = earlierAwardMessages[language];
  const { why, next } = describeFileRefusal(refused.reason, language, refused.details);
  return (
    <Notice kind="problem" title={messages.refusedFile(refused.name)}>
      <p>{refused.reason === "not-a-scan" ? messages.notAScan : `${why} ${next}`}</p>
    </Notice>
  );
}
