import {
  type Candidate,
  Choice,
  type EarlierAwards,
  type SessionHead,
} from "../../../schemas/session.ts";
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
import { dateAndTime } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { awardTitle, historySentence } from "../../nominations/past-awards.rules.ts";
import { voteWords } from "../votes.messages.ts";
import type { AnswerError, BallotPaper, TypedAnswers } from "./ballot.rules.ts";
import { ballotWords, scoresInWords } from "./ballot.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: SessionHead;
  readonly paper: BallotPaper;
  readonly histories: ReadonlyMap<string, EarlierAwards>;
  readonly typed?: TypedAnswers;
  readonly errors?: readonly AnswerError[];
  /** Something came that the form does not offer. */
  readonly notOffered?: boolean;
  /** Whether the voter may name a deputy. */
  readonly mayName?: boolean | undefined;
  /** The member for whom a deputy votes. */
  readonly standsInFor?: string | undefined;
  /** A paper was typed in as the voter's own. */
  readonly hasOpinion?: boolean;
};

/** The ballot: one question for each nominee, the voter's own ones told apart. */
export const BallotPage = (props: Props) => {
  const {
    frame,
    session,
    paper,
    errors = [],
    notOffered = false,
    mayName = false,
    standsInFor,
    hasOpinion = false,
  } = props;
  const words = ballotWords[frame.language];
  const problems = errors.map((error) => fieldError(props, error));
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={frame.language} errors={problems} />
      {notOffered && (
        <Notice kind="problem" title={words.notOffered}>
          <p>{words.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead
        title={session.title}
        over={session.round > 1 ? words.round(session.round) : session.bodyName}
        lead={words.lead(dateAndTime(session.closesAt, frame.language))}
      />
      {standsInFor !== undefined && (
        <p>
          <strong>{words.standsInFor(standsInFor)}</strong>
        </p>
      )}
      {hasOpinion && (
        <Notice kind="warning" title={words.hasOpinion}>
          <p>{words.opinionNext}</p>
          <p>
            <a href={`${pathOf(frame)}/opinion`}>{words.checkOpinion}</a>
          </p>
        </Notice>
      )}
      <p>{words.secret}</p>
      <p>{words.asksForMore}</p>
      {session.note !== "" && (
        <Notice kind="info" title={words.note}>
          <p class="detail">{session.note}</p>
        </Notice>
      )}
      {paper.places !== undefined && (
        <p>
          <strong>{words.places(paper.places)}</strong>
        </p>
      )}
      <form class="ballot" method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        {paper.candidates.map((candidate, at) => (
          <Nominee {...props} candidate={candidate} number={at + 1} problems={problems} />
        ))}
        <div class="acts">
          <Button name="step" value="review">
            {words.review}
          </Button>
        </div>
      </form>
      {mayName && (
        <p>
          <a href={`${pathOf(frame)}/deputy`}>{words.nameDeputy}</a>
        </p>
      )}
    </Layout>
  );
};

type NomineeProps = Props & {
  readonly candidate: Candidate;
  readonly number: number;
  readonly problems: readonly FieldError[];
};

const Nominee = ({ frame, paper, histories, typed, candidate, number, problems }: NomineeProps) => {
  const { language } = frame;
  const words = ballotWords[language];
  const { nominationId: id, name } = candidate;
  const scores = scoresInWords(candidate, language);
  const answer = typed?.[id];
  return (
    <section aria-labelledby={`name-${id}`}>
      <h2 id={`name-${id}`}>{`${number}. ${name}`}</h2>
      <p class="facts">
        {[awardTitle(candidate.award, language), candidate.organisationName, candidate.province]
          .filter((fact) => fact !== name)
          .join(" · ")}
      </p>
      {scores !== "" && <p>{scores}</p>}
      {candidate.against !== undefined && (
        <p>
          <strong>{words.against(candidate.against)}</strong>
        </p>
      )}
      <p>{historySentence(histories.get(id) ?? [], language)}</p>
      <p>
        <a href={`${pathOf(frame)}/nominations/${id}`} target="_blank" rel="noopener noreferrer">
          {words.dossier}
          <span class="hidden"> – {name}</span>
        </a>
      </p>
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
          value={answer?.choice}
          options={Choice.options.map((choice) => ({
            value: choice,
            label: voteWords[language].choices[choice],
            ...(choice === "return" && {
              more: (
                <TextArea
                  language={language}
                  name={`reason-${id}`}
                  label={words.reason}
                  hint={words.reasonHint}
                  errors={problems}
                  value={answer?.reason}
                  rows={3}
                />
              ),
            }),
          }))}
        />
      )}
    </section>
  );
};

const fieldError = (
  { frame, paper }: Props,
  { nominationId, part, problem }: AnswerError,
): FieldError => {
  const name = paper.candidates.find((one) => one.nominationId === nominationId)?.name ?? "";
  return {
    field: `${part}-${nominationId}`,
    message: ballotWords[frame.language].errors[problem](name),
  };
};
