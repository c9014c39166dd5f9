import { concernMessages } from "#functions/nominations/concerns/concerns.messages.ts";
import { requestMessages } from "#functions/nominations/questions/council-requests.messages.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { maxUnfoldedItems } from "#functions/platform/components/folded-list.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { RequestCount } from "#schemas/nominations/council-request.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { ChangedVoters } from "../seats/changed-voters/changed-voters.page.tsx";
import { describeFailing } from "../session/describe-rule.rules.ts";
import { orderByAward } from "./award-groups.rules.ts";
import {
  BallotOverview,
  BallotProgress,
  BallotQuestions,
  hasOverviewConcern,
  listUngrouped,
} from "./ballot-questions.page.tsx";
import { ballotMessages } from "./ballot.messages.ts";
import { type BallotPaper, canExceedPlaces, explainNoVote } from "./ballot.rules.ts";
import { groupMessages } from "./groups/groups.messages.ts";
import { paneName, dossierUrl, NomineeEvidence, NomineeFolds } from "./nominee-evidence.page.tsx";

type Props = {
  readonly session: SessionSummary & Pick<Session, "candidates" | "rules" | "voterChanges">;
  readonly paper: BallotPaper;
  readonly form: FormState;
  readonly requestCounts?: readonly RequestCount[];
  /** The submission contained a field or value that the form does not offer. */
  readonly notOffered?: boolean;
  /** Whether the voter may name a deputy. */
  readonly mayNameDeputy?: boolean | undefined;
  /** Name of the member, if a deputy is voting. */
  readonly representedMember?: string | undefined;
  /** A written opinion has been entered for this voter. */
  readonly hasOpinion?: boolean;
};

/** A longer note would push the first nominee off a phone's screen. */
const maxUnfoldedNoteChars = 200;

/** Dossiers load on request, so the page reads none of them. */
export function BallotPage(props: Props) {
  const pageContext = usePageContext();
  const {
    session,
    paper,
    form,
    notOffered = false,
    mayNameDeputy = false,
    representedMember,
    hasOpinion = false,
  } = props;
  const messages = ballotMessages[pageContext.language];
  const candidates = [...listUngrouped(paper), ...orderByAward(paper.candidates)];
  const first = candidates.find(({ nominationId }) => !paper.withdrawn.has(nominationId));
  const hasPane = paper.candidates.length > maxUnfoldedItems;
  const isOverviewFolded = !hasPane && !hasOverviewConcern(paper);
  const isNoteFolded = session.note.length > maxUnfoldedNoteChars;
  return (
    <Layout title={messages.title} width="board" script="viewer">
      <FormProblems form={form} />
      {notOffered && (
        <Notice kind="problem" title={messages.notOffered}>
          <p>{messages.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead
        title={messages.title}
        caption={session.round > 1 ? `${session.title} · ${messages.round(session.round)}` : session.title}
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
          <p class="action">
            <a href={`${pagePathname(pageContext)}/opinion`}>{messages.checkOpinion}</a>
          </p>
        </Notice>
      )}
      {!isOverviewFolded && <BallotOverview paper={paper} />}
      <ChangedVoters voterChanges={session.voterChanges} />
      <Fold title={messages.howTitle} result={isNoteFolded ? undefined : session.note || undefined}>
        <p>{(paper.groups ? groupMessages[pageContext.language] : messages).how}</p>
        {isOverviewFolded && <BallotOverview paper={paper} />}
        <p>{concernMessages[pageContext.language].checked}</p>
        <p>{messages.secret}</p>
        <p>
          {messages.asksForMore} {describeFailing(session, pageContext.language)}
        </p>
        {session.body === "council" && <p>{requestMessages[pageContext.language].noBallot}</p>}
      </Fold>
      {isNoteFolded && (
        <Fold title={messages.note}>
          <p class="detail">{session.note}</p>
        </Fold>
      )}
      {canExceedPlaces(paper) && (
        <p class="places">
          <StateTag shape="info" text={(paper.inBloc ? messages.bloc : messages).places(paper.places)} />
        </p>
      )}
      <div class={hasPane ? "beside" : "short"}>
        {hasPane && first && (
          <iframe
            class="wide-only"
            name={paneName}
            title={messages.pane}
            src={`${dossierUrl(pageContext, first)}?framed`}
            loading="lazy"
          ></iframe>
        )}
        <Form form={form} class="ballot">
          <BallotQuestions
            paper={paper}
            form={form}
            explainNoVote={(id) => explainNoVote(paper, id, pageContext.language)}
            renderEvidence={(candidate, isFolded) => (
              <NomineeEvidence {...props} candidate={candidate} isFolded={isFolded} hasPane={hasPane} />
            )}
            renderFolds={(candidate) => <NomineeFolds {...props} candidate={candidate} hasPane={hasPane} />}
          />
          <div class="tally">
            <div>
              <BallotProgress paper={paper} />
              {paper.places !== undefined && (
                <p>
                  {(paper.inBloc ? messages.bloc : messages).placesUsed} <strong class="used">/{paper.places}</strong>
                </p>
              )}
            </div>
            <Button name="step" value="review">
              {messages.review}
            </Button>
          </div>
        </Form>
      </div>
      {mayNameDeputy && (
        <p class="action">
          <a href={`${pagePathname(pageContext)}/deputy`}>{messages.nameDeputy}</a>
        </p>
      )}
    </Layout>
  );
}
