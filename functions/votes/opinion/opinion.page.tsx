import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { PendingUploads } from "#functions/nominations/documents/pending/pending-uploads.page.tsx";
import { Beside } from "#functions/platform/components/documents/document-viewer.tsx";
import { maxUnfoldedItems } from "#functions/platform/components/folded-list.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { ErrorSummary, type FieldError } from "#functions/platform/components/forms/field.tsx";
import type { PresignedUploadForm } from "#functions/platform/components/forms/upload-form.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { OpinionScan, PinnedScan } from "#schemas/ballots/opinion.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SessionSummary, Voter } from "#schemas/votes/session.ts";
import { BallotQuestions } from "../ballot/ballot-questions.page.tsx";
import { ballotMessages } from "../ballot/ballot.messages.ts";
import type { BallotPaper } from "../ballot/ballot.rules.ts";
import type { OpinionReaderRole } from "../session/session-body.rules.ts";
import { OpinionScanSection } from "./opinion-scan.page.tsx";
import { OpinionStatusNotice, type DisplayedOpinionStatus } from "./opinion-status.page.tsx";
import { opinionMessages } from "./opinion.messages.ts";
import type { ReadingDifference } from "./opinion.rules.ts";
import { ReplaceSecondReader, type SecondReaderChoice, SecondReaderField } from "./second-reader.page.tsx";

type Props = {
  readonly session: SessionSummary;
  readonly member: Voter;
  readonly reader: OpinionReaderRole;
  readonly paper: BallotPaper;
  readonly scan: PinnedScan | undefined;
  /** The upload forms (`addPage` and `upload`) are set only for the first reader. */
  readonly addPage?: PresignedUploadForm;
  readonly upload?: PresignedUploadForm;
  readonly uploadStatus: UploadStatus | undefined;
  /** The latest scan, if it was just uploaded or was refused. */
  readonly received: OpinionScan | undefined;
  readonly standing?: DisplayedOpinionStatus | undefined;
  /** Set for the first reader, once she has a scan. */
  readonly secondReader?: SecondReaderChoice | undefined;
  readonly form: FormState;
  readonly differences?: readonly ReadingDifference[];
  /** The submission contained a value that the form does not offer. */
  readonly notOffered?: boolean;
  /** The scan was replaced after the form was shown. */
  readonly scanReplaced?: boolean;
};

/**
 * Renders the page on which the first or second reader enters an absent member's written opinion: the scan beside the
 * answers.
 */
export function OpinionPage(props: Props) {
  const pageContext = usePageContext();
  const { session, member, reader, scan, upload, uploadStatus, standing } = props;
  const refresh = uploadStatus?.refresh;
  const { language } = pageContext;
  const messages = opinionMessages[language];
  const problems = toFieldErrors(props);
  return (
    <Layout title={messages.of(member.name)} width="board" script="upload" refresh={refresh}>
      <ErrorSummary errors={problems} />
      <PendingUploads status={uploadStatus} />
      {props.notOffered === true && (
        <Notice kind="problem" title={messages.notOffered}>
          <p>{messages.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead title={messages.of(member.name)} caption={session.title} lead={messages.secrecy[reader]} />
      {standing && <OpinionStatusNotice member={member} opinionStatus={standing} />}
      <ReplaceSecondReader choice={props.secondReader} />
      <Beside
        title={messages.answersTitle}
        documents={
          <OpinionScanSection
            href={`${pagePathname(pageContext)}/scan`}
            scan={scan}
            addPage={refresh ? undefined : props.addPage}
            upload={refresh ? undefined : upload}
            received={props.received}
          />
        }
      >
        {/* While a scan is being checked the page reloads itself, which would discard any input. */}
        {scan === undefined || refresh !== undefined ? (
          <p>{messages.scanFirst}</p>
        ) : (
          <OpinionAnswers {...props} scan={scan} form={{ ...props.form, errors: problems }} />
        )}
      </Beside>
      <p class="action">
        <a href={routes.sessionOpinions(session.id)}>{messages.back}</a>
      </p>
    </Layout>
  );
}

function toFieldErrors(props: Props): FieldError[] {
  const { language } = usePageContext();
  const { paper, form, differences = [], scanReplaced = false } = props;
  const messages = opinionMessages[language];
  const candidateName = (id: string) => paper.candidates.find(({ nominationId }) => nominationId === id)?.name ?? "";
  const differingIds = new Set(differences.map(({ nominationId }) => nominationId));
  // Two readings of a group's answer differ on most of its nominees, which is one error.
  const groups = [...(paper.groups ?? [])].flatMap(([award, nominees]) => {
    const ids = nominees.map(({ nominationId }) => nominationId).filter((id) => differingIds.has(id));
    return ids.length > maxUnfoldedItems ? [{ award, ids }] : [];
  });
  return [
    ...(scanReplaced ? [{ field: "scan", message: messages.scanMissing }] : []),
    ...form.errors,
    ...(props.secondReader?.form.errors ?? []),
    ...groups.map(({ award, ids }) => ({
      field: `group-${award}`,
      message: messages.errors.choice(abridgeNames(ids.map(candidateName), language)),
    })),
    ...differences
      .filter(({ nominationId }) => !groups.some(({ ids }) => ids.includes(nominationId)))
      .map((difference) => ({
        field: `${difference.part}-${difference.nominationId}`,
        message:
          difference.part === "choice"
            ? messages.errors.choice(candidateName(difference.nominationId))
            : messages.errors.reason(candidateName(difference.nominationId), difference.other),
      })),
  ];
}

type OpinionAnswersProps = Props & { readonly scan: PinnedScan };

function OpinionAnswers({ reader, paper, scan, form, secondReader }: OpinionAnswersProps) {
  const { language } = usePageContext();
  const messages = opinionMessages[language];
  const ballot = ballotMessages[language];
  return (
    <Form form={form} class="ballot">
      <input type="hidden" name="scan" value={scan.id} />
      <p>{messages.answersLead}</p>
      {paper.places !== undefined && (
        <p>
          <strong>{(paper.inBloc ? ballot.bloc : ballot).places(paper.places)}</strong>
        </p>
      )}
      <BallotQuestions
        paper={paper}
        form={form}
        explainNoVote={(id) =>
          paper.withdrawn.has(id) ? ballot.withdrawn : (paper.inBloc ? ballot.bloc : messages).recused
        }
      />
      {secondReader && !secondReader.namings && <SecondReaderField {...secondReader} />}
      <div class="send">
        <Button name="step" value="record">
          {messages.record[reader]}
        </Button>
      </div>
    </Form>
  );
}
