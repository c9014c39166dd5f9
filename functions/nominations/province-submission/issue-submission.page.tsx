import { maxFilesPerDocument } from "../../../schemas/files/dossier.ts";
import type { CertificateClaims } from "../../../schemas/submissions/submission-reference.ts";
import { Button, ButtonLink } from "../../platform/components/forms/button.tsx";
import { ErrorSummary, type FieldError } from "../../platform/components/forms/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import {
  type PresignedUploadForm,
  UploadForm,
} from "../../platform/components/forms/upload-form.tsx";
import { Form, FormFields } from "../../platform/forms/form.page.tsx";
import { type StateOf, withErrors } from "../../platform/forms/form.rules.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { filesMessages } from "../files/files.messages.ts";
import type { UploadStatus } from "../files/files.rules.ts";
import { describeFileRefusal } from "../files/refusals.messages.ts";
import { SignatureFacts } from "../dossier-view/dossier-parts.page.tsx";
import { type SubmissionPart, submissionSlots } from "../dossier/province-submission.rules.ts";
import type { IssueFault, issueForm } from "./submission-forms.rules.ts";
import { submissionMessages } from "./submission.messages.ts";
import { Files, listUrlOf, type SubmissionProps, Summary, titleOf } from "./submission.page.tsx";

type DrawnProps = SubmissionProps & {
  /** Set if the upload is a verified, digitally signed copy. */
  readonly certificates: readonly CertificateClaims[] | undefined;
  readonly form: StateOf<typeof issueForm>;
  readonly fault?: IssueFault | undefined;
  readonly through: "mailed-link" | "session";
  readonly uploadStatus: UploadStatus | undefined;
  readonly uploadForms: Readonly<Record<SubmissionPart, PresignedUploadForm>>;
};

/** Renders a drawn submission: download it, upload the signed copy and the minutes, send it. */
export const DrawnSubmissionPage = (props: DrawnProps) => {
  const { pageContext, submission, certificates, fault, uploadStatus } = props;
  const { language } = pageContext;
  const { issue: messages, faults } = submissionMessages[language];
  const path = pagePathname(pageContext);
  const isAboutList = fault === "number-taken" || fault === "outdated";
  const form = withErrors(props.form, { how: isAboutList && faults[fault] });
  const signedErrors = [
    ...(fault && !isAboutList ? [{ field: "signed-file", message: faults[fault] }] : []),
    ...refusalErrors(props, "signed"),
  ];
  const minutesErrors = refusalErrors(props, "minutes");
  const waiting = uploadStatus?.outcome === "received" ? undefined : uploadStatus?.outcome;
  return (
    <Layout
      pageContext={pageContext}
      title={titleOf(props)}
      script="upload"
      {...(uploadStatus?.outcome === "checking" && {
        refresh: { seconds: 2, to: `${path}?${uploadStatus.nextQuery}` },
      })}
    >
      {waiting ? (
        <Notice kind="info" title={filesMessages[language][waiting]}>
          <p>{filesMessages[language][`${waiting}Next`]}</p>
        </Notice>
      ) : (
        <ErrorSummary errors={[...signedErrors, ...minutesErrors, ...form.errors]} />
      )}
      <PageHead title={titleOf(props)} caption={submission.issuer} />
      <Summary {...props} />
      <h2>{messages.download}</h2>
      <p>{messages.downloadLead}</p>
      <p>
        <ButtonLink href={`${path}?file=drawn`} kind="secondary">
          {messages.drawn}
        </ButtonLink>
      </p>
      <p>
        <a
          href={`${listUrlOf(pageContext)}?alliance=${submission.allianceId}&season=${submission.seasonId}`}
        >
          {messages.redraw}
        </a>
      </p>
      <Uploads {...props} part="signed" errors={signedErrors} />
      {certificates && <SignatureFacts certificates={certificates} />}
      <Uploads {...props} part="minutes" errors={minutesErrors} />
      <h2>{messages.send}</h2>
      <Form form={form}>
        <FormFields form={form} />
        <p>{messages.consequence}</p>
        {props.through === "mailed-link" && <p class="hint">{messages.notASignature}</p>}
        <div class="acts">
          <Button>{messages.act}</Button>
        </div>
      </Form>
      <p>
        <a href={listUrlOf(pageContext)}>{messages.back}</a>
      </p>
    </Layout>
  );
};

const refusalErrors = (
  { files, pageContext }: SubmissionProps,
  part: SubmissionPart,
): FieldError[] =>
  files.flatMap((file) => {
    if (file.state !== "refused" || file.removed || file.slot !== submissionSlots[part]) return [];
    const { why, next } = describeFileRefusal(file.reason, pageContext.language, file.details);
    return [{ field: `${part}-file`, message: `${file.name}: ${why} ${next}` }];
  });

const scanTypes = ".pdf,.jpg,.jpeg,.png,application/pdf,image/jpeg,image/png";

const Uploads = (
  props: DrawnProps & { readonly part: SubmissionPart; readonly errors: readonly FieldError[] },
) => {
  const { pageContext, part, errors, uploadForms } = props;
  const { language } = pageContext;
  const messages = submissionMessages[language].issue;
  const { why: tooMany } = describeFileRefusal("too-many-files", language);
  return (
    <section aria-labelledby={part}>
      <h2 id={part}>{messages[part]}</h2>
      <p>{messages[`${part}Lead`]}</p>
      <Files {...props} />
      <div class={errors.length > 0 ? "field wrong" : "field"}>
        {errors.map(({ message }) => (
          <p class="field-error">{message}</p>
        ))}
        <UploadForm
          language={language}
          name={part}
          label={messages[part]}
          accept={scanTypes}
          form={uploadForms[part]}
          submitLabel={messages[`${part}Act`]}
          several={{ max: maxFilesPerDocument, tooMany }}
        />
      </div>
    </section>
  );
};
