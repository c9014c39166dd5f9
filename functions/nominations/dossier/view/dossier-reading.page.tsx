import type { Child } from "hono/jsx";
import { PledgeSummary } from "#functions/campaigns/pledge-summary.page.tsx";
import { pledgeMessages } from "#functions/campaigns/pledge.messages.ts";
import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { DocumentViewer } from "#functions/platform/components/documents/document-viewer.tsx";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { viewerMessages } from "#functions/platform/messages/viewer.messages.ts";
import { slotNames, slots } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Pledge } from "#schemas/registry/pledge.ts";
import { isAboutHistory } from "#schemas/rules/concerns.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { writingMessages, writtenByRows } from "../../achievement-report/writing.messages.ts";
import { ConcernNotice } from "../../concerns/concerns.page.tsx";
import { isWholeScan, nameScannedPapers } from "../../documents/whole-scan.rules.ts";
import { type RecordedAward, summariseDeclaredAwards } from "../../eligibility/declared-awards.rules.ts";
import { formatAwardHistory } from "../../eligibility/past-awards.rules.ts";
import { submissionFileName, type SubmissionPart } from "../../province-submission/province-submission.rules.ts";
import { reviewMessages } from "../../review/review.messages.ts";
import { getScaleMessages, scoreMessages } from "../../scores/scores.messages.ts";
import { sumScoreColumn } from "../../scores/scores.rules.ts";
import { submissionFactMessages } from "../submission-facts.messages.ts";
import { SignatureFacts } from "./dossier-parts.page.tsx";
import { ScoreTable } from "./scores.page.tsx";
import type { StageResult } from "./stage-results.rules.ts";
import { SummaryCard } from "./summary-card.page.tsx";

type Props = {
  readonly award: Nomination["award"];
  readonly nomination: Nomination | undefined;
  readonly concerns: readonly Concern[];
  readonly dossier: DossierVersion | undefined;
  readonly merit: string | undefined;
  readonly files: readonly AcceptedFile[];
  /** The base URL of the files. */
  readonly at: string;
  readonly scores: Pick<ScoreSheet, "check" | "lines"> | undefined;
  readonly pledge: Pledge | undefined;
  readonly history: readonly RecordedAward[];
  /** As a session stored them. Without this, they are taken from the dossier. */
  readonly declaredAwards?: string | undefined;
  readonly results: readonly StageResult[];
  /** Further folds. */
  readonly children?: Child;
};

/** Renders a dossier for a reviewer or voter: concerns, summary, the typed report, then everything else folded. */
export function DossierReading(props: Props) {
  const { language } = usePageContext();
  const { nomination, dossier, files, at, scores, pledge, history } = props;
  const messages = reviewMessages[language];
  const { achievements = "", earlierAwards = "" } = dossier ?? {};
  return (
    <>
      <ConcernNotice concerns={props.concerns} />
      <SummaryCard
        award={props.award}
        merit={props.merit}
        scores={scores}
        appraisedScore={nomination?.appraisedScore}
        results={props.results}
        history={props.concerns.some(isAboutHistory) ? undefined : formatAwardHistory(history, language)}
        declaredAwards={props.declaredAwards ?? summariseDeclaredAwards(earlierAwards, history)}
      />
      <div class="card">
        <h2>{messages.dossier}</h2>
        {writtenByRows(dossier, language).map(({ label, value }) => (
          <p>
            <strong>{label}:</strong> {value}
          </p>
        ))}
        {files.some(isWholeScan) && (
          <p>{writingMessages[language].whole.check(nameScannedPapers(props.award, scores !== undefined, language))}</p>
        )}
        <AchievementsFold text={achievements} />
        {nomination && <SubmissionFold nomination={nomination} at={at} />}
        <DocumentFolds files={files} at={at} />
        {scores && (
          <Fold title={getScaleMessages(language, props.award).tableTitle} result={formatTotals(scores, language)}>
            <ScoreTable award={props.award} sheet={scores} />
          </Fold>
        )}
        {pledge && (
          <Fold title={pledgeMessages[language].title}>
            <PledgeSummary pledge={pledge} lines={scores?.lines} />
          </Fold>
        )}
        {earlierAwards !== "" && (
          <Fold title={messages.earlier}>
            <p class="as-typed" lang="vi">
              {earlierAwards}
            </p>
          </Fold>
        )}
        {props.children}
      </div>
    </>
  );
}

const formatTotals = ({ lines }: Pick<ScoreSheet, "lines">, language: Language): string =>
  (["self", "checked", "appraised"] as const)
    .flatMap((column) => {
      const total = sumScoreColumn(lines, column);
      return total === undefined ? [] : [`${scoreMessages[language].columns[column]}: ${total}`];
    })
    .join(" · ");

/** Renders the typed report. `composeAchievements` starts each of its parts with "Heading:". */
export function AchievementsFold({ text }: { readonly text: string }) {
  const { language } = usePageContext();
  return (
    <Fold title={reviewMessages[language].achievements} open>
      {text === "" && <p>{reviewMessages[language].empty}</p>}
      <div class="as-typed" lang="vi">
        {text.split("\n\n").map((part) => (
          <ReportPart text={part} />
        ))}
      </div>
    </Fold>
  );
}

/** A run of lines that start with a dash or a bullet. */
const listPattern = /((?:^[-•] .*\n?)+)/mu;

function ReportPart({ text }: { readonly text: string }) {
  const [, heading, body = text] = /^([^\n]{1,120}:)\n(.*)$/su.exec(text) ?? [];
  return (
    <>
      {heading !== undefined && (
        <p>
          <strong>{heading}</strong>
        </p>
      )}
      {body.split(listPattern).map((piece, index) => {
        const lines = piece.trim();
        if (index % 2 === 0) return lines === "" ? null : <p>{lines}</p>;
        return <BulletList items={lines.split("\n").map((line) => line.slice(2))} />;
      })}
    </>
  );
}

/** Renders one fold per document, in which its files can be read. */
export function DocumentFolds({ files, at }: Pick<Props, "at" | "files">) {
  const { language } = usePageContext();
  return (
    <>
      {files.length === 0 && <p>{reviewMessages[language].noFiles}</p>}
      {slotNames.map((slot) => {
        const pages = files.filter((file) => file.slot === slot);
        const title = slots[slot][language];
        return pages.length === 0 ? null : (
          <Fold title={title} result={describeFiles(pages, language)}>
            <FileList>
              {pages.map((file, index) => (
                <FileRow
                  name={file.name}
                  href={`${at}/${file.id}`}
                  slot={pages.length > 1 ? `${title} (${index + 1}/${pages.length})` : undefined}
                  bytes={file.size}
                  pages={file.pages ?? undefined}
                  newTab
                >
                  {file.type !== "heic" && (
                    <DocumentViewer
                      href={`${at}/${file.id}`}
                      title={`${title} ${index + 1}: ${file.name}`}
                      isPdf={file.type === "pdf"}
                    />
                  )}
                </FileRow>
              ))}
            </FileList>
          </Fold>
        );
      })}
    </>
  );
}

function describeFiles(files: readonly AcceptedFile[], language: Language): string {
  const [file] = files;
  if (!file || files.length > 1) return viewerMessages[language].files(files.length);
  if (file.type === "docx") return "Word";
  if (file.type !== "pdf") return viewerMessages[language].photo;
  return file.pages === null ? "PDF" : `PDF, ${uiMessages[language].pages(file.pages)}`;
}

type SubmissionProps = Pick<Props, "at"> & { readonly nomination: Nomination };

/** Renders the province's submission and its minutes as a fold, if there is one. */
export function SubmissionFold({ nomination, at }: SubmissionProps) {
  const { language } = usePageContext();
  const messages = submissionFactMessages[language];
  const submission = nomination.provinceSubmission;
  if (!submission) return null;
  const viewers = (part: SubmissionPart, count: number, name: string) =>
    Array.from({ length: count }, (_, index) => {
      const href = `${at}/${submissionFileName(part, index + 1)}`;
      const title = count > 1 ? `${name} (${index + 1}/${count})` : name;
      return (
        <>
          <p class="action">
            <a href={href} target="_blank">
              {title}
            </a>
          </p>
          {/* The reference to the submission has no file types. */}
          <DocumentViewer href={href} title={title} isPdf />
        </>
      );
    });
  const name = messages.name(submission.number, formatShortDate(submission.date));
  return (
    <Fold title={messages.of(submission.issuer)}>
      <SignatureFacts certificates={submission.certificates} />
      {viewers("signed", submission.signedFiles, name)}
      {viewers("minutes", submission.minutesFiles, messages.minutes)}
    </Fold>
  );
}
