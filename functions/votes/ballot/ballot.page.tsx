import {
  type Candidate,
  VoteChoice,
  type EarlierAwards,
  type SessionSummary,
} from "../../../schemas/session.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  CsrfField,
  TextArea,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { awardTitle, formatAwardHistory } from "../../nominations/past-awards.rules.ts";
import { voteMessages } from "../votes.messages.ts";
import type { AnswerError, BallotPaper, BallotFormInput } from "./ballot.rules.ts";
import { ballotMessages, formatCandidateScores } from "./ballot.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly session: SessionSummary;
  readonly paper: BallotPaper;
  readonly histories: ReadonlyMap<string, EarlierAwards>;
  readonly formInput?: BallotFormInput;
  readonly errors?: readonly AnswerError[];
  /** The submission contained a field or value that the form does not offer. */
  readonly notOffered?: boolean;
  /** Whether the voter may name a deputy. */
  readonly mayNameDeputy?: boolean | undefined;
  /** Name of the member, if a deputy is voting. */
  readonly representedMember?: string | undefined;
  /** A written opinion has been entered for this voter. */
  readonly hasOpinion?: boolean;
};

/**
 * Renders the ballot form: one question per nominee, with a note instead where the voter is
 * recused.
 */
export const BallotPage = (props: Props) => {
  const {
    pageContext,
    session,
    paper,
    errors = [],
    notOffered = false,
    mayNameDeputy = false,
    representedMember,
    hasOpinion = false,
  } = props;
  const messages = ballotMessages[pageContext.language];
  const problems = errors.map((error) => toFieldError(props, error));
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={pageContext.language} errors={problems} />
      {notOffered && (
        <Notice kind="problem" title={messages.notOffered}>
          <p>{messages.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead
        title={session.title}
        caption={session.round > 1 ? messages.round(session.round) : session.bodyName}
        lead={messages.lead(formatDateTime(session.closesAt, pageContext.language))}
      />
      {representedMember !== undefined && (
        <p>
          <strong>{messages.standsInFor(representedMember)}</strong>
        </p>
      )}
      {hasOpinion && (
        <Notice kind="warning" title={messages.hasOpinion}>
          <p>{messages.opinionNext}</p>
          <p>
            <a href={`${pagePathname(pageContext)}/opinion`}>{messages.checkOpinion}</a>
          </p>
        </Notice>
      )}
      <p>{messages.secret}</p>
      <p>{messages.asksForMore}</p>
      {session.note !== "" && (
        <Notice kind="info" title={messages.note}>
          <p class="detail">{session.note}</p>
        </Notice>
      )}
      {paper.places !== undefined && (
        <p>
          <strong>{messages.places(paper.places)}</strong>
        </p>
      )}
      <form class="ballot" method="post" action={pagePathname(pageContext)}>
        <CsrfField pageContext={pageContext} />
        {paper.candidates.map((candidate, index) => (
          <NomineeQuestion
            {...props}
            candidate={candidate}
            number={index + 1}
            problems={problems}
          />
        ))}
        <div class="acts">
          <Button name="step" value="review">
            {messages.review}
          </Button>
        </div>
      </form>
      {mayNameDeputy && (
        <p>
          <a href={`${pagePathname(pageContext)}/deputy`}>{messages.nameDeputy}</a>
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

const NomineeQuestion = ({
  pageContext,
  paper,
  histories,
  formInput,
  candidate,
  number,
  problems,
}: NomineeProps) => {
  const { language } = pageContext;
  const messages = ballotMessages[language];
  const { nominationId: id, name } = candidate;
  const scores = formatCandidateScores(candidate, language);
  const answer = formInput?.[id];
  return (
    <section aria-labelledby={`name-${id}`}>
      <h2 id={`name-${id}`}>{`${number}. ${name}`}</h2>
      <p class="facts">
        {[awardTitle(candidate.award, language), candidate.organisationName, candidate.province]
          .filter((fact) => fact !== name)
          .join(" · ")}
      </p>
      {candidate.merit !== undefined && <p lang="vi">{candidate.merit}</p>}
      {scores !== "" && <p>{scores}</p>}
      {candidate.against !== undefined && (
        <p>
          <strong>{messages.against(candidate.against)}</strong>
        </p>
      )}
      <p>{formatAwardHistory(histories.get(id) ?? [], language)}</p>
      <p>
        <a
          href={`${pagePathname(pageContext)}/nominations/${id}`}
          target="_blank"
          rel="noopener noreferrer"
        >
          {messages.dossier}
          <span class="hidden"> – {name}</span>
        </a>
      </p>
      {paper.recused.has(id) ? (
        <p>
          <strong>{messages.recused}</strong>
        </p>
      ) : (
        <RadioGroup
          language={language}
          name={`choice-${id}`}
          label={messages.opinion(name)}
          errors={problems}
          value={answer?.choice}
          options={VoteChoice.options.map((choice) => ({
            value: choice,
            label: voteMessages[language].choices[choice],
            ...(choice === "return" && {
              more: (
                <TextArea
                  language={language}
                  name={`reason-${id}`}
                  label={messages.reason}
                  hint={messages.reasonHint}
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

const toFieldError = (
  { pageContext, paper }: Props,
  { nominationId, part, problem }: AnswerError,
): FieldError => {
  const name =
    paper.candidates.find((candidate) => candidate.nominationId === nominationId)?.name ?? "";
  return {
    field: `${part}-${nominationId}`,
    message: ballotMessages[pageContext.language].errors[problem](name),
  };
};
