import { describeFileRefusal } from "#functions/nominations/documents/refusals.messages.ts";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import {
  type PresignedUploadForm,
  UploadExpiryNote,
  UploadForm,
} from "#functions/platform/components/forms/upload-form.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { CopyFinding, ExternalSigning } from "#schemas/documents/external-signing.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { FindingNotices } from "./findings.page.tsx";
import { type CopyProblem, signingMessages } from "./signing.messages.ts";
import { findCurrentUpload } from "./signing.rules.ts";

export function CopyProblemNotice({ refusal }: { readonly refusal: CopyProblem | undefined }) {
  const messages = signingMessages[usePageContext().language];
  return refusal ? (
    <Notice kind="problem" title={messages.refusedTitle}>
      <p>{messages.refusals[refusal]}</p>
    </Notice>
  ) : null;
}

export function ReturnedNotice({ returned }: Pick<ExternalSigning, "returned">) {
  const messages = signingMessages[usePageContext().language];
  return returned ? (
    <Notice kind="warning" title={messages.returned(returned.name)}>
      <p class="as-typed">{returned.reason}</p>
    </Notice>
  ) : null;
}

type FiledProps = { readonly confirmers: readonly Person[]; readonly findings: readonly CopyFinding[] };

export function FiledNotice({ confirmers, findings }: FiledProps) {
  const messages = signingMessages[usePageContext().language];
  const names = confirmers.map(({ name }) => name).join(", ");
  return (
    <>
      <Notice kind="info" title={messages.filedTitle}>
        <p>{confirmers.length > 0 ? messages.filed(names) : messages.refusals.nobody}</p>
      </Notice>
      <FindingNotices findings={findings} />
    </>
  );
}

type UploadProps = Pick<ExternalSigning, "files"> & {
  readonly title: string;
  readonly hint: string;
  readonly path: string;
  readonly uploadForm: PresignedUploadForm;
};

export function UploadStep({ title, hint, files, path, uploadForm }: UploadProps) {
  const messages = signingMessages[usePageContext().language];
  const upload = findCurrentUpload({ files });
  return (
    <section class="card" aria-labelledby="upload">
      <h2 id="upload">{title}</h2>
      <p class="hint">{hint}</p>
      {upload && (
        <FileList>
          <FileRow
            name={upload.name}
            href={`${path}?file=signed`}
            bytes={upload.size}
            pages={upload.pages ?? undefined}
          />
        </FileList>
      )}
      <RefusedUpload file={files.at(-1)} />
      <UploadForm
        name="signed"
        label={messages.signedCopy}
        chooseLabel={upload ? messages.replace : messages.choose}
        accept=".pdf,application/pdf"
        form={uploadForm}
        submitLabel={messages.upload}
      />
      <UploadExpiryNote />
    </section>
  );
}

function RefusedUpload({ file }: { readonly file: ExternalSigning["files"][number] | undefined }) {
  const { language } = usePageContext();
  if (file?.state !== "refused") return null;

  const messages = signingMessages[language];
  const { why, next } = describeFileRefusal(file.reason, language, file.details);
  const advice = `${why} ${file.reason === "damaged" ? messages.rescan : next}`;
  // The usual advice for these is to send Word or a photo, which cannot be filed here.
  const isOtherType = ["unknown-type", "legacy-word"].includes(file.reason);
  return <p class="field-error">{`${file.name}: ${isOtherType ? messages.refusals["not-pdf"] : advice}`}</p>;
}
