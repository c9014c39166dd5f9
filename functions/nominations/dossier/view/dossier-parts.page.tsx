import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { SignatureDoubt } from "#schemas/documents/signature-check.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { listDistinctClaims, type SignatureSummary } from "#schemas/submissions/submission-reference.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { describeMessages, formatDoubt } from "../../achievement-report/describe.messages.ts";
import type { Doubt } from "../../achievement-report/doubts.rules.ts";
import { citeProvinceSubmission } from "../../dispatch/citations.rules.ts";
import { submissionFileName, type SubmissionPart } from "../../dispatch/submission-files.rules.ts";
import { reportMessages } from "../../letters/report.messages.ts";
import { pendingReviewMessages } from "../../stages/waiting.messages.ts";
import { dossierMessages } from "../dossier.messages.ts";
import { signatureDoubtMessages } from "../signature-check.messages.ts";
import { formatSubmissionName, submissionFactMessages } from "../submission-facts.messages.ts";

/** Renders the reasons for which a dossier or a part was returned; nothing if there are none. */
export function ReturnReasonsNotice({ reasons }: { readonly reasons: readonly string[] }) {
  const { language } = usePageContext();
  return reasons.length === 0 ? null : (
    <Notice kind="warning" title={dossierMessages[language].returnReasons}>
      {reasons.map((reason) => (
        <p class="as-typed">{reason}</p>
      ))}
    </Notice>
  );
}

/** Warns on a form that an edit cancels the head's confirmation; nothing without a confirmation. */
export function ConfirmedTextNotice({ confirmedBy }: { readonly confirmedBy: string | undefined }) {
  const { language } = usePageContext();
  return confirmedBy === undefined ? null : (
    <Notice kind="warning" title={reportMessages[language].editWarningTitle(confirmedBy)}>
      <p>{reportMessages[language].editWarning}</p>
    </Notice>
  );
}

/** Renders warnings about doubtful citations and figures; nothing if there are none. */
export function DoubtNotice({ doubts }: { readonly doubts: readonly Doubt[] }) {
  const { language } = usePageContext();
  return doubts.length === 0 ? null : (
    <Notice kind="warning" title={describeMessages[language].doubtsTitle}>
      <BulletList items={doubts.map((doubt) => formatDoubt(doubt, language))} />
      <p>{describeMessages[language].doubtsNext}</p>
    </Notice>
  );
}

/** Returns the name of a file's slot, with "2/3" when the slot holds several files. */
function slotLabel(file: AcceptedFile, files: readonly AcceptedFile[], language: Language): string {
  const siblings = files.filter(({ slot }) => slot === file.slot);
  const name = slots[file.slot][language];
  return siblings.length > 1 ? `${name} (${siblings.indexOf(file) + 1}/${siblings.length})` : name;
}

/** Renders a dossier's files, each linked below the base URL `at`. */
export function DossierFileList({ files, at }: { readonly files: readonly AcceptedFile[]; readonly at: string }) {
  const { language } = usePageContext();
  return (
    <FileList>
      {files.map((file) => (
        <FileRow
          name={file.name}
          href={`${at}/${file.id}`}
          slot={slotLabel(file, files, language)}
          thumbnail={file.thumbnail}
          turned={file.turned}
          bytes={file.size}
          pages={file.pages ?? undefined}
        />
      ))}
    </FileList>
  );
}

/** Renders what was and was not checked about a submission's signatures. */
export function SignatureFacts({ signatures: { certificates, doubts } }: { readonly signatures: SignatureSummary }) {
  const { language } = usePageContext();
  const messages = submissionFactMessages[language];
  if (doubts) return <SignatureDoubts doubts={doubts} />;
  if (certificates.length === 0) return <p class="hint">{messages.scan}</p>;
  return (
    <>
      <p class="hint">{messages.verified}</p>
      {listDistinctClaims(certificates).map(({ name, issuer, selfSigned, validUntil }) => (
        <p class="hint">
          {messages.certificate(name, formatShortDate(validUntil))}{" "}
          {selfSigned ? messages.selfSigned : messages.issuedBy(issuer)}
        </p>
      ))}
      <p class="hint">{messages.unknownTrust}</p>
    </>
  );
}

function SignatureDoubts({ doubts }: { readonly doubts: readonly SignatureDoubt[] }) {
  const messages = signatureDoubtMessages[usePageContext().language];
  return (
    <>
      <p class="hint">
        {messages.lead} {!doubts.includes("not-compared") && messages.drawnPages}
      </p>
      {doubts.map((doubt) => (
        <p class="hint">{messages[doubt]}</p>
      ))}
      <p class="hint">{messages.advice}</p>
    </>
  );
}

/**
 * Renders the first document of a dossier: the province's submission with its minutes, linked below the base URL `at`,
 * if there is one.
 */
export function ProvinceSubmissionFiles({ nomination, at }: { readonly nomination: Nomination; readonly at: string }) {
  const { language } = usePageContext();
  const messages = submissionFactMessages[language];
  const submission = citeProvinceSubmission(nomination);
  if (!submission) return null;
  const links = (part: SubmissionPart, count: number, name: string) =>
    Array.from({ length: count }, (_, index) => (
      <a href={`${at}/${submissionFileName(part, index + 1)}`}>
        {count > 1 ? `${name} (${index + 1}/${count})` : name}
      </a>
    ));
  const name = formatSubmissionName(submission, language);
  return (
    <FileList>
      <li class="file">
        <div class="file-what">
          <span class="slot">{messages[submission.kind === "decision" ? "decisionOf" : "of"](submission.issuer)}</span>
          {links("signed", submission.signedFiles, name)}
          {links("minutes", submission.minutesFiles, messages.minutes)}
        </div>
        <div class="file-more">
          <SignatureFacts signatures={submission} />
        </div>
      </li>
    </FileList>
  );
}

/** Renders a notice that the reviewer's previous answer was recorded, linking to it at `done`. */
export function AnswerRecordedNotice({
  done,
  left,
}: {
  readonly done: string | undefined;
  /** How many reviews are still pending. */
  readonly left?: string | undefined;
}) {
  const { language } = usePageContext();
  return done === undefined ? null : (
    <Notice kind="done" title={pendingReviewMessages[language].recorded}>
      {left !== undefined && <p>{pendingReviewMessages[language].left(left)}</p>}
      <p class="action">
        <a href={done}>{pendingReviewMessages[language].recordedShow}</a>
      </p>
    </Notice>
  );
}
