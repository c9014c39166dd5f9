import type { DossierFile } from "../../../schemas/files/dossier.ts";
import type { ProvinceSubmission } from "../../../schemas/submissions/province-submission.ts";
import { formatDateTime, formatShortDate } from "../../../schemas/values/dates.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { CsrfField } from "../../platform/components/forms/field.tsx";
import { FileList, FileRow } from "../../platform/components/documents/file-list.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { SignatureFacts } from "../dossier-view/dossier-parts.page.tsx";
import {
  formatSubmissionNumber,
  type SubmissionPart,
  uploadsOfPart,
} from "../dossier/province-submission.rules.ts";
import { submissionFactMessages } from "../dossier/submission-facts.messages.ts";
import { submissionMessages } from "./submission.messages.ts";

export type SubmissionProps = {
  readonly pageContext: PageContext;
  readonly submission: ProvinceSubmission;
  readonly files: readonly DossierFile[];
};

export const titleOf = ({
  pageContext: { language },
  submission: { number, date },
}: SubmissionProps): string =>
  submissionFactMessages[language].name(formatSubmissionNumber(number), formatShortDate(date));

export const listUrlOf = (pageContext: PageContext): string =>
  pagePathname(pageContext).split("/").slice(0, -1).join("/");

/** Renders the uploads of one part, removable until the submission is sent. */
export const Files = ({
  pageContext,
  submission,
  files,
  part,
}: SubmissionProps & { readonly part: SubmissionPart }) => {
  const { language } = pageContext;
  const uploads = uploadsOfPart(files, part);
  return uploads.length === 0 ? null : (
    <FileList>
      {uploads.map(({ id, name, size, pages, thumbnail }) => (
        <FileRow
          name={name}
          href={`${pagePathname(pageContext)}?file=${id}`}
          bytes={size}
          pages={pages ?? undefined}
          thumbnail={thumbnail}
        >
          {submission.state === "drawn" && (
            <form method="post" action={pagePathname(pageContext)}>
              <CsrfField />
              <Button kind="secondary" name="remove" value={id}>
                {submissionMessages[language].issue.remove}
                <span class="hidden"> – {name}</span>
              </Button>
            </form>
          )}
        </FileRow>
      ))}
    </FileList>
  );
};

export const Summary = ({
  pageContext: { language },
  submission: { signer, entries },
}: SubmissionProps) => {
  const { issue, prepare, dossiers } = submissionMessages[language];
  return (
    <>
      <SummaryList
        rows={[
          { label: issue.signer, value: `${signer.name}, ${prepare.capacities[signer.signsAs]}` },
        ]}
      />
      <details>
        <summary>
          {prepare.list}: {dossiers(entries.length)}
        </summary>
        <ol>
          {entries.map(({ name }) => (
            <li>{name}</li>
          ))}
        </ol>
      </details>
    </>
  );
};

/** Renders a submission that can no longer be changed: sent, being sent, or replaced. */
export const SettledSubmissionPage = (props: SubmissionProps) => {
  const { pageContext, submission } = props;
  const { language } = pageContext;
  const { issue, state } = submission;
  const messages = submissionMessages[language].issue;
  const facts = submissionFactMessages[language];
  return (
    <Layout pageContext={pageContext} title={titleOf(props)}>
      <PageHead title={titleOf(props)} caption={submission.issuer} />
      {state === "replaced" && (
        <Notice kind="warning" title={messages.replacedTitle}>
          <p>{messages.replaced}</p>
        </Notice>
      )}
      {state === "issuing" && (
        <Notice kind="warning" title={messages.partTitle}>
          <p>{messages.part}</p>
          <form method="post" action={pagePathname(pageContext)}>
            <CsrfField />
            <Button>{messages.partAct}</Button>
          </form>
        </Notice>
      )}
      {issue && state === "issued" && (
        <Notice kind="done" title={messages.doneTitle}>
          <p>{messages.done(formatDateTime(issue.at, language))}</p>
          {issue.through === "mailed-link" && <p>{facts.throughLink}</p>}
        </Notice>
      )}
      <Summary {...props} />
      {issue && (
        <>
          <h2>{facts.title}</h2>
          <Files {...props} part="signed" />
          <SignatureFacts certificates={issue.certificates} />
          {issue.minutes.length > 0 && <h2>{facts.minutes}</h2>}
          <Files {...props} part="minutes" />
        </>
      )}
      <p>
        <a href={listUrlOf(pageContext)}>{messages.back}</a>
      </p>
    </Layout>
  );
};
