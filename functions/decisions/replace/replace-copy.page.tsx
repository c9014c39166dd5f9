import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { PendingUploads } from "#functions/nominations/documents/pending/pending-uploads.page.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import type { PresignedUploadForm } from "#functions/platform/components/forms/upload-form.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { defineForm, type StateOf } from "#functions/platform/forms/form.rules.ts";
import type { PublishedReplacement, ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { CopyFinding } from "#schemas/documents/external-signing.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortCitation } from "#schemas/rules/decisions/decision-citation.rules.ts";
import { confirmCopyMessages } from "../external/confirm-copy.messages.ts";
import { FiledNotice, CopyProblemNotice, ReturnedNotice, UploadStep } from "../external/filing-parts.page.tsx";
import { type CopyProblem, signingMessages } from "../external/signing.messages.ts";
import { findCurrentUpload } from "../external/signing.rules.ts";
import { ReplacementList } from "./replacement-list.page.tsx";
import { replacementMessages } from "./replacement.messages.ts";
import type { FiledDecision } from "./replacement.rules.ts";

export function replacementForm(language: Language) {
  const { reason: label, reasonHint: hint } = replacementMessages[language];
  return defineForm(language, { reason: field.note({ label, hint, minChars: 5, maxChars: 300 }) });
}

type Props = {
  readonly decision: FiledDecision;
  readonly progress: ReplacementProgress;
  readonly replacements: readonly PublishedReplacement[];
  readonly form: StateOf<typeof replacementForm>;
  readonly refusal: CopyProblem | undefined;
  /** Undefined while a filed copy waits. */
  readonly uploadForm: PresignedUploadForm | undefined;
  readonly uploadStatus: UploadStatus;
  readonly findings: readonly CopyFinding[];
  /** Undefined until the copy is filed. */
  readonly confirmers: readonly Person[] | undefined;
};

export function ReplaceCopyPage(props: Props) {
  const { decision, progress, form, uploadStatus, confirmers } = props;
  const { language } = usePageContext();
  const messages = replacementMessages[language];
  const signing = signingMessages[language];
  const path = routes.decisionReplace(decision.id);
  const upload = findCurrentUpload(progress);
  return (
    <Layout title={messages.title} script="upload" refresh={uploadStatus.refresh}>
      <FormProblems form={form} />
      <CopyProblemNotice refusal={props.refusal} />
      <PageHead title={messages.title} caption={formatShortCitation(decision)} lead={messages.lead} />
      <PendingUploads status={uploadStatus} />
      {progress.awaitsSigning && <Notice kind="done" title={confirmCopyMessages[language].states.replaced} />}
      {confirmers ? (
        <FiledNotice confirmers={confirmers} findings={props.findings} />
      ) : (
        <ReturnedNotice returned={progress.returned} />
      )}
      {props.uploadForm ? (
        <UploadStep
          title={messages.uploadTitle}
          hint={messages.uploadHint(decision.approval.name)}
          files={progress.files}
          path={path}
          uploadForm={props.uploadForm}
        />
      ) : (
        <p>
          {messages.noUpload(messages.drop)} <a href={`${path}?file=signed`}>{messages.openWaiting}</a>
        </p>
      )}
      <section class="card" aria-labelledby="send">
        <h2 id="send">{messages.sendTitle}</h2>
        {upload ? (
          <Form form={form}>
            <input type="hidden" name="sha256" value={upload.sha256} />
            <FormFields form={form} />
            <div class="acts">
              <Button>{signing.send}</Button>
              <Button name="remove" value={upload.id} kind="secondary">
                {messages.drop}
              </Button>
            </div>
          </Form>
        ) : (
          <p class="hint">{signing.sendLater}</p>
        )}
      </section>
      <ReplacementList replacements={props.replacements} staffPath={path} />
      <p class="action">
        <a href={routes.decision(decision.id)}>{signing.back}</a>
      </p>
    </Layout>
  );
}
