import type { PinnedScan } from "../../../schemas/ballots/opinion.ts";
import { Choice, type SessionHead, type Voter } from "../../../schemas/session.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  TextArea,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { StoreForm } from "../../platform/components/upload-form.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { AnswerError, BallotPaper, TypedAnswers } from "../ballot/ballot.rules.ts";
import { ballotWords } from "../ballot/ballot.messages.ts";
import type { OpinionReader } from "../session-body.rules.ts";
import { voteWords } from "../votes.messages.ts";
import { OpinionScanPart } from "./opinion-scan.page.tsx";
import { OpinionStandingPart, type ShownStanding } from "./opinion-standing.page.tsx";
import type { AwaitedScan, Difference } from "./opinion.rules.ts";
import { opinionWords } from "./opinion.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: SessionHead;
  readonly member: Voter;
  readonly reader: OpinionReader;
  readonly paper: BallotPaper;
  readonly scan: PinnedScan | undefined;
  /** For whoever types the paper in. */
  readonly addPage?: StoreForm;
  readonly upload?: StoreForm;
  readonly awaited: AwaitedScan | undefined;
  /** Where to look again in a moment, while a scan is being checked. */
  readonly refresh?: string;
  readonly standing?: ShownStanding | undefined;
  readonly typed?: TypedAnswers | undefined;
  readonly errors?: readonly AnswerError[];
  readonly differences?: readonly Difference[];
  /** Something came that the form does not offer. */
  readonly notOffered?: boolean;
  /** The scan that was looked at is not the newest any more. */
  readonly scanGone?: boolean;
};

/** Where an absent member's paper is read, by the first and by the second person: the scan, then what it says. */
export const OpinionPage = (props: Props) => {
  const { frame, session, member, reader, scan, upload, awaited, refresh, standing } = props;
  const { language } = frame;
  const words = opinionWords[language];
  const problems = problemsOf(props);
  return (
    <Layout
      frame={frame}
      title={words.of(member.name)}
      script="upload"
      {...(refresh !== undefined && { refresh: { seconds: 2, to: refresh } })}
    >
      <ErrorSummary language={language} errors={problems} />
      {props.notOffered === true && (
        <Notice kind="problem" title={words.notOffered}>
          <p>{words.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead title={words.of(member.name)} over={session.title} lead={words.secrecy[reader]} />
      {standing && (
        <OpinionStandingPart
          language={language}
          session={session}
          member={member}
          standing={standing}
        />
      )}
      <OpinionScanPart
        language={language}
        href={`${pathOf(frame)}/scan`}
        scan={scan}
        addPage={props.addPage}
        upload={upload}
        awaited={awaited}
      />
      <h2>{words.answersTitle}</h2>
      {/* While a scan is checked the page renews itself, and would lose what was being typed. */}
      {scan === undefined || refresh !== undefined ? (
        <p>{words.scanFirst}</p>
      ) : (
        <OpinionAnswers {...props} scan={scan} problems={problems} />
      )}
      <p>
        <a href={`/sessions/${session.id}/opinions`}>{words.back}</a>
      </p>
    </Layout>
  );
};

const problemsOf = (props: Props): FieldError[] => {
  const { frame, paper, errors = [], differences = [], scanGone = false } = props;
  const words = opinionWords[frame.language];
  const nameOf = (id: string) =>
    paper.candidates.find(({ nominationId }) => nominationId === id)?.name ?? "";
  return [
    ...(scanGone ? [{ field: "scan", message: words.scanMissing }] : []),
    ...errors.map(({ nominationId, part, problem }) => ({
      field: `${part}-${nominationId}`,
      message: ballotWords[frame.language].errors[problem](nameOf(nominationId)),
    })),
    ...differences.map((one) => ({
      field: `${one.part}-${one.nominationId}`,
      message:
        one.part === "choice"
          ? words.errors.choice(nameOf(one.nominationId))
          : words.errors.reason(nameOf(one.nominationId), one.other),
    })),
  ];
};

type OpinionAnswersProps = Props & {
  readonly scan: PinnedScan;
  readonly problems: readonly FieldError[];
};

/** One question for each nominee, as the paper answers it; those of the member's own told apart. */
const OpinionAnswers = ({ frame, reader, paper, scan, typed, problems }: OpinionAnswersProps) => {
  const { language } = frame;
  const words = opinionWords[language];
  const ballot = ballotWords[language];
  return (
    <form class="ballot" method="post" action={pathOf(frame)}>
      <HiddenNonce frame={frame} />
      <input type="hidden" name="scan" value={scan.id} />
      <p>{words.answersLead}</p>
      {paper.places !== undefined && (
        <p>
          <strong>{ballot.places(paper.places)}</strong>
        </p>
      )}
      {paper.candidates.map(({ nominationId: id, name }, at) => (
        <section aria-labelledby={`name-${id}`}>
          <h3 id={`name-${id}`}>{`${at + 1}. ${name}`}</h3>
          {paper.recused.has(id) ? (
            <p>
              <strong>{words.recused}</strong>
            </p>
          ) : (
            <RadioGroup
              language={language}
              name={`choice-${id}`}
              label={words.opinion(name)}
              errors={problems}
              value={typed?.[id]?.choice}
              options={Choice.options.map((choice) => ({
                value: choice,
                label: voteWords[language].choices[choice],
                ...(choice === "return" && {
                  more: (
                    <TextArea
                      language={language}
                      name={`reason-${id}`}
                      label={ballot.reason}
                      errors={problems}
                      value={typed?.[id]?.reason}
                      rows={3}
                    />
                  ),
                }),
              }))}
            />
          )}
        </section>
      ))}
      <div class="acts">
        <Button name="step" value="record">
          {words.record[reader]}
        </Button>
      </div>
    </form>
  );
};
