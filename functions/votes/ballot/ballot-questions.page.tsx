import type { Child } from "hono/jsx";
import { formatConcernDetails } from "#functions/nominations/concerns/concerns.messages.ts";
import { ConcernList, ConcernMarks, ConcernTags } from "#functions/nominations/concerns/concerns.page.tsx";
import { ConcernRoster } from "#functions/nominations/concerns/roster.page.tsx";
import {
  describeSharedMarks,
  groupByMark,
  sortGravestFirst,
  splitShared,
} from "#functions/nominations/concerns/roster.rules.ts";
import { withReference } from "#functions/nominations/dossier/view/reference.page.tsx";
import { NameFolds } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormField } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { type AwardCode, getAward, shortAwardName } from "#schemas/catalogue/awards.ts";
import { needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { listCandidateFacts, listPost } from "../session/view/candidate-facts.rules.ts";
import { orderByAward } from "./award-groups.rules.ts";
import { type BallotPaper, concernsOf, votableCandidates, whyNotVotable } from "./ballot.rules.ts";
import { groupMessages } from "./groups/groups.messages.ts";
import { isGrouped, separateNomineesField } from "./groups/groups.rules.ts";

type Props = {
  readonly paper: BallotPaper;
  readonly form: FormState;
  readonly explainNoVote: (nominationId: string) => string;
  /** What follows the name on a nominee's card. */
  readonly renderMerit?: (candidate: Candidate) => Child;
  /** What the voter reads before answering. A folded nominee is one of hundreds. */
  readonly renderEvidence?: (candidate: Candidate, isFolded: boolean) => Child;
  /** What unfolds under the answers of a nominee's card. */
  readonly renderFolds?: (candidate: Candidate) => Child;
};

type NomineeProps = Props & { readonly candidate: Candidate };

/** The fields of a ballot or a written opinion. */
export function BallotQuestions({ paper, ...rest }: Props) {
  const { language } = usePageContext();
  const own = splitShared(listRoster(paper, paper.candidates)).nominees;
  const props = { ...rest, paper: { ...paper, concerns: new Map(own.map((one) => [one.nominationId, one.concerns])) } };
  if (props.paper.groups) return <GroupedQuestions {...props} />;
  const candidates = orderByAward(props.paper.candidates);
  return (
    <>
      {candidates.map((candidate, index) => (
        <>
          {candidate.award !== candidates[index - 1]?.award && (
            <h2 class="award">{shortAwardName(candidate.award)[language]}</h2>
          )}
          <NomineeCard {...props} candidate={candidate} number={index + 1} />
        </>
      ))}
    </>
  );
}

const listRoster = (paper: BallotPaper, candidates: readonly Candidate[]) =>
  candidates.map((one) => ({
    ...one,
    about: listCandidateFacts(one).join(", "),
    concerns: [...concernsOf(paper, one)],
  }));

export const listUngrouped = (paper: BallotPaper): readonly Candidate[] =>
  sortGravestFirst(listRoster(paper, orderByAward(votableCandidates(paper).filter((one) => !isGrouped(paper, one)))));

/** For the first screen: who needs a second look, and the warnings that all share. */
export function BallotOverview({ paper }: Pick<Props, "paper">) {
  const { language } = usePageContext();
  const messages = groupMessages[language];
  const grave = listRoster(paper, votableCandidates(paper))
    .map((one) => ({
      ...one,
      href: `#name-${one.nominationId}`,
      concerns: one.concerns.filter(needsOwnAnswer).slice(0, 1),
    }))
    .filter(({ concerns }) => concerns.length > 0);
  const sharedMarks = describeSharedMarks(listRoster(paper, paper.candidates), language);
  const shared = sharedMarks.length === 0 ? null : <p class="shared-marks">{sharedMarks.join(" ")}</p>;

  if (paper.candidates.length < 2) return null;
  if (grave.length === 0) return shared;
  return (
    <nav class="card" aria-labelledby="read-first">
      <h2 id="read-first">{messages.readFirst(grave.length, paper.candidates.length)}</h2>
      <ConcernRoster nominees={grave} isBrief />
      {shared}
    </nav>
  );
}

/** A CSS counter supplies the number of answers, so this must follow the questions. */
export const BallotProgress = ({ paper }: Pick<Props, "paper">) => (
  <p>
    {groupMessages[usePageContext().language].answered}{" "}
    <strong class="answered">/{(paper.groups?.size ?? 0) + listUngrouped(paper).length}</strong>
  </p>
);

export const SeparateNomineesField = ({ paper: { separateIds } }: Pick<Props, "paper">) =>
  separateIds ? <input type="hidden" name={separateNomineesField} value={[...separateIds].join(" ")} /> : null;

function GroupedQuestions(props: Props) {
  const { paper } = props;
  const messages = groupMessages[usePageContext().language];
  const groups = [...(paper.groups ?? [])];
  const separate = listUngrouped(paper);
  const others = paper.candidates.filter(({ nominationId }) => whyNotVotable(paper, nominationId));
  return (
    <>
      <SeparateNomineesField paper={paper} />
      {separate.length > 0 && <h2 class="award">{messages.separate(separate.length)}</h2>}
      {separate.map((candidate) => (
        <NomineeCard {...props} candidate={candidate} />
      ))}
      {groups.length > 0 && <h2 class="award">{messages.grouped(groups.flatMap(([, all]) => all).length)}</h2>}
      {groups.map(([award, nominees]) => (
        <GroupCard {...props} award={award} nominees={nominees} />
      ))}
      {others.length > 0 && (
        <NameFolds
          title={messages.noVote}
          items={others}
          groupBy={({ province }) => province}
          render={(part) => part.map((one) => <NomineeFold {...props} candidate={one} />)}
        />
      )}
    </>
  );
}

type GroupProps = Props & { readonly award: AwardCode; readonly nominees: readonly Candidate[] };

function GroupCard({ award, nominees, ...props }: GroupProps) {
  const { language } = usePageContext();
  const messages = groupMessages[language];
  const render = (part: readonly Candidate[]) => part.map((one) => <NomineeFold {...props} candidate={one} />);

  // The decrees require a ballot on these awards, so every name is in sight.
  const showsNames = getAward(award).passingPercent !== undefined;
  const roster = listRoster(props.paper, nominees);
  const unfolded = groupByMark(roster).flatMap((group) => (group.isFolded ? [] : group.nominees));
  const rest = roster.filter((one) => !unfolded.includes(one));

  return (
    <section class="card" aria-labelledby={`list-${award}`}>
      <h3 id={`list-${award}`}>{`${shortAwardName(award)[language]} (${nominees.length})`}</h3>
      <GroupSpread nominees={nominees} />
      <ConcernRoster
        nominees={roster}
        renderUnfolded={(part) => part.map((one) => <NomineeFold {...props} candidate={one} isTagged />)}
      />
      <FormField form={props.form} name={`group-${award}`} />
      {showsNames || rest.length === 0 ? (
        render(rest)
      ) : (
        <NameFolds
          title={messages.names}
          items={rest}
          groupBy={({ province }) => province}
          isOpen={(one) => hasError(props.form, one)}
          badge={<OwnAnswerBadge />}
          render={render}
        />
      )}
    </section>
  );
}

/** Says from how many provinces a group's nominees come, and the range of their scores. */
function GroupSpread({ nominees }: Pick<GroupProps, "nominees">) {
  const { language } = usePageContext();
  const messages = groupMessages[language];
  const scores = nominees.flatMap(({ appraisedScore }) => appraisedScore ?? []);
  const format = (score: number) => formatFigure(score, language);
  return (
    <p class="facts">
      {messages.provinces(new Set(nominees.map(({ province }) => province)).size)}
      {scores.length > 0 && ` · ${messages.scores(format(Math.min(...scores)), format(Math.max(...scores)))}`}
      {scores.length > 0 && scores.length < nominees.length && ` ${messages.scored(scores.length, nominees.length)}`}
    </p>
  );
}

const hasError = ({ errors }: FormState, { nominationId }: Candidate): boolean =>
  errors.some(({ field }) => field.endsWith(nominationId));

const OwnAnswerBadge = () => <span class="tag is-info if-own">{groupMessages[usePageContext().language].hasOwn}</span>;

function NomineeFold({ isTagged = false, ...props }: NomineeProps & { readonly isTagged?: boolean }) {
  const { paper, candidate, form } = props;
  const concerns = concernsOf(paper, candidate);
  return (
    <details class="fold" open={hasError(form, candidate)}>
      <summary>
        {candidate.name}
        <span class="facts">{[...listPost(candidate), ...(isTagged ? [candidate.province] : [])].join(", ")}</span>
        {candidate.merit !== undefined && (
          <span class="facts" lang="vi">
            {candidate.merit}
          </span>
        )}
        {isTagged ? <ConcernTags concerns={concerns} /> : <ConcernMarks concerns={concerns} />}
        <OwnAnswerBadge />
      </summary>
      <p class="facts">{withReference(candidate.province, candidate, form.language)}</p>
      {concerns
        .flatMap((one) => formatConcernDetails(one, form.language))
        .map((sentence) => (
          <p>{sentence}</p>
        ))}
      {!paper.withdrawn.has(candidate.nominationId) && props.renderEvidence?.(candidate, true)}
      <NomineeAnswer {...props} />
    </details>
  );
}

/** A numbered card stands under its award's heading. The others are set apart from several lists, so each names its own. */
function NomineeCard({ number, ...props }: NomineeProps & { readonly number?: number }) {
  const { language } = usePageContext();
  const { paper, candidate } = props;
  const { nominationId: id, name, award } = candidate;
  const className = hasLimitedPlaces(candidate) ? "card limited" : "card";
  const ownAward = number === undefined ? [shortAwardName(award)[language]] : [];
  const facts = [...ownAward, ...listCandidateFacts(candidate)].join(" · ");
  const isWithdrawn = paper.withdrawn.has(id);
  return (
    <section class={isWithdrawn ? "card withdrawn" : className} aria-labelledby={`name-${id}`}>
      <div class="about">
        {number === undefined ? <h3 id={`name-${id}`}>{name}</h3> : <h2 id={`name-${id}`}>{`${number}. ${name}`}</h2>}
        <p class="facts">{withReference(facts, candidate, language)}</p>
        {!isWithdrawn && props.renderMerit?.(candidate)}
        {!isWithdrawn && <ConcernList concerns={concernsOf(paper, candidate)} />}
        {!isWithdrawn && props.renderEvidence?.(candidate, false)}
      </div>
      <NomineeAnswer {...props} />
      {!isWithdrawn && props.renderFolds?.(candidate)}
    </section>
  );
}

/** A return's reason opens below all the answers, so that none moves under the voter's finger. */
const NomineeAnswer = ({ paper, form, candidate: { nominationId: id }, explainNoVote }: NomineeProps) =>
  whyNotVotable(paper, id) ? (
    <p>
      <strong>{explainNoVote(id)}</strong>
    </p>
  ) : (
    <>
      <FormField form={form} name={`choice-${id}`} />
      <div class="more">
        <FormField form={form} name={`reason-${id}`} />
      </div>
    </>
  );
