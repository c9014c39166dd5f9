import { citeLine } from "#functions/nominations/dispatch/citations.rules.ts";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { voidedGrantMessages } from "#functions/platform/messages/voided-grant.messages.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { correctionPath } from "#schemas/routes/correction-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelLine } from "#schemas/rules/registry/namesakes.rules.ts";
import { isSameCertificateWording } from "#schemas/submissions/certificate-wording.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import {
  type AnsweredLine,
  citeAnswer,
  getPresentNominee,
  lineAwardState,
  type LineAwardState,
  mapAnsweredLines,
  type SubmissionAnswer,
} from "#schemas/submissions/submission-answer.ts";
import { isSamePaper, type NumberAndDate } from "#schemas/submissions/submission-reference.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { answerMessages } from "./answers.messages.ts";

type Props = {
  readonly submission: ProvinceSubmission;
  readonly answers: readonly SubmissionAnswer[];
  readonly units: readonly Organisation[];
  readonly voidedIds: ReadonlySet<string>;
  readonly mayOpenAwards: boolean;
};

/** Renders what a paper granted and refused, as it stands after corrections. */
export function RecordedAnswers({ submission, answers, units, voidedIds, mayOpenAwards }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = answerMessages[language];
  const isProposal = submission.kind === "proposal";

  const label = (line: AnsweredLine) => labelAnsweredLine(submission, line, units);
  const describe = (line: AnsweredLine) => {
    const state = lineAwardState(line, voidedIds);
    if (state === "voided") return `${label(line)}: ${voidedGrantMessages[language].label}`;
    const refusal = state === "left" ? messages.noEntry : messages.notGranted;
    return `${label(line)}: ${line.granted ? getAward(line.granted.award).name[language] : refusal}`;
  };
  const cite = ({ number, date }: NumberAndDate) => messages.answer(number, formatShortDate(date));

  // A decision's new number concerns all its lines, and has a notice of its own.
  const isAsListed = (line: AnsweredLine) =>
    submission.renumbered !== undefined &&
    isSameCertificateWording(line, {}) &&
    line.name === submission.entries[line.entry]?.name;

  const current = mapAnsweredLines(answers);
  const leftNames = [...current.values()].filter(({ hasLeft }) => hasLeft).map(label);
  const corrected = [...current.values()].filter(
    (line) => line.answer.revision !== undefined && (isProposal || !isAsListed(line)),
  );

  return (
    <section aria-labelledby="answers">
      <h2 id="answers">{isProposal ? messages.answers : messages.awards}</h2>
      {isProposal && <p>{messages.secondPerson}</p>}
      {leftNames.length > 0 && <LeftDossiersNotice names={leftNames} />}
      {corrected.length > 0 && (
        <Notice kind="info" title={messages.corrected}>
          <ul>
            {corrected.map((line) => (
              <li>
                {mayOpenAwards ? (
                  <a href={routes.earlierAward(line.granted?.earlierAwardId ?? "")}>{describe(line)}</a>
                ) : (
                  describe(line)
                )}
                {line.name !== submission.entries[line.entry]?.name &&
                  ` (${messages.printedAs(submission.entries[line.entry]?.name ?? "")})`}
                {isProposal && `. ${cite(line.answer)}`}
                {submission.certificateSheets && lineAwardState(line, voidedIds) === "held" && (
                  <>
                    {". "}
                    <a href={`${pagePathname(pageContext)}?file=certificate-${line.entry}`}>
                      {messages.reprint}
                      <span class="hidden"> – {line.name}</span>
                    </a>
                    {" · "}
                    <a href={`${pagePathname(pageContext)}?file=borderless-${line.entry}`}>
                      {messages.reprintBorderless}
                      <span class="hidden"> – {line.name}</span>
                    </a>
                  </>
                )}
              </li>
            ))}
          </ul>
          <p>{messages.pdfsUnchanged}</p>
        </Notice>
      )}
      {answers
        .filter(({ revision }) => revision === undefined)
        .map((answer) => {
          const { issuer, scan, outcomes, recorded, state } = answer;
          const paper = citeLine(submission, citeAnswer(answer, answers));
          const lines = outcomes.flatMap(({ entry }) => current.get(entry) ?? []);
          const count = (wanted: LineAwardState) =>
            lines.filter((line) => lineAwardState(line, voidedIds) === wanted).length;
          const grantedCount = count("held");
          const leftCount = count("left");
          const refusedCount = lines.length - grantedCount - leftCount;

          return (
            <Fold title={cite(paper)} result={messages.summary(grantedCount, refusedCount, leftCount)}>
              <p>{messages.recordedBy(issuer, recorded.by.name)}</p>
              {isProposal && (
                <FileList>
                  {scan.map(({ id, name, size }) => (
                    <FileRow name={name} href={`${pagePathname(pageContext)}?file=${id}`} bytes={size} />
                  ))}
                </FileList>
              )}
              <ol>
                {lines.map((line) => (
                  <li>
                    {describe(line)}{" "}
                    {lineAwardState(line, voidedIds) === "held" &&
                      !isSamePaper(line.answer, paper) &&
                      `(${cite(line.answer)}) `}
                    {mayOpenAwards && state === "recorded" && !line.hasLeft && (
                      <a href={correctionPath(submission, line.entry)}>
                        {messages.correct}
                        <span class="hidden"> – {line.name}</span>
                      </a>
                    )}
                  </li>
                ))}
              </ol>
            </Fold>
          );
        })}
    </section>
  );
}

/** Names a line as it stands. An outsider is only filed under the alliance, which is not her employer. */
export function labelAnsweredLine({ entries }: ProvinceSubmission, line: AnsweredLine, units: Props["units"]): string {
  const entry = entries[line.entry];
  return labelLine(line.name, entry && getPresentNominee(entry, line), entry?.isOutsider ? [] : units);
}

function LeftDossiersNotice({ names }: { readonly names: readonly string[] }) {
  const messages = answerMessages[usePageContext().language];
  return (
    <Notice kind="warning" title={messages.noEntryTitle}>
      <ul>
        {names.map((name) => (
          <li>{name}</li>
        ))}
      </ul>
      <p>{messages.noEntryWhy}</p>
      <p>{messages.noEntryNext}</p>
    </Notice>
  );
}
