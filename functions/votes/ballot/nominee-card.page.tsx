import type { Candidate, SessionSummary, EarlierAwards } from "../../../schemas/votes/session.ts";
import { Fold } from "../../platform/components/fold.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { formatAwardHistory } from "../../nominations/eligibility/past-awards.rules.ts";
import { summaryCardMessages } from "../../nominations/dossier/view/summary-card.messages.ts";
import { FormField } from "../../platform/forms/form.page.tsx";
import { viewerMessages } from "../../platform/messages/viewer.messages.ts";
import { ballotMessages, formatCandidateScores } from "./ballot.messages.ts";
import { shortAwardName } from "../../../schemas/catalogue/awards.ts";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { hasLimitedPlaces } from "../../../schemas/rules/votes/rounds.rules.ts";
import { RequestsFold } from "./requests/requests.page.tsx";
import { type BallotPaper, explainNoVote } from "./ballot.rules.ts";
import type { FormState } from "../../platform/forms/form.rules.ts";
import type { RequestCount } from "../../../schemas/nominations/council-request.ts";

/** The frame in which a wide screen shows one dossier at a time. */
export const paneName = "dossier";

export const dossierUrl = (pageContext: PageContext, { nominationId }: Candidate): string =>
  `${pagePathname(pageContext)}/nominations/${nominationId}`;

type NomineeProps = {
  readonly session: Pick<SessionSummary, "body">;
  readonly paper: BallotPaper;
  readonly histories: ReadonlyMap<string, EarlierAwards>;
  readonly form: FormState;
  readonly requestCounts?: readonly RequestCount[];
  readonly candidate: Candidate;
  readonly number: number;
};

export const NomineeQuestion = (props: NomineeProps) => {
  const { session, paper, histories, form, candidate, number, requestCounts = [] } = props;
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = ballotMessages[language];
  const { nominationId: id, name, declaredAwards = "" } = candidate;
  const scores = formatCandidateScores(candidate, language);
  const url = dossierUrl(pageContext, candidate);
  const heading = <h2 id={`name-${id}`}>{`${number}. ${name}`}</h2>;
  if (paper.withdrawn.has(id)) {
    return (
      <section class="card withdrawn" aria-labelledby={`name-${id}`}>
        {heading}
        <p>
          <strong>{messages.withdrawn}</strong>
        </p>
      </section>
    );
  }
  return (
    <section
      class={hasLimitedPlaces(candidate) ? "card limited" : "card"}
      aria-labelledby={`name-${id}`}
    >
      {heading}
      <p class="facts">
        {[shortAwardName(candidate.award)[language], candidate.organisationName, candidate.province]
          .filter((fact) => fact !== name)
          .join(" · ")}
      </p>
      {candidate.merit !== undefined && (
        <p class="merit" lang="vi">
          {candidate.merit}
        </p>
      )}
      {candidate.clusterVotes && (
        <p>
          <StateTag
            shape="tick"
            text={messages.clusterVotes(candidate.clusterVotes.agree, candidate.clusterVotes.basis)}
          />
        </p>
      )}
      {scores !== "" && <p class="facts">{scores}</p>}
      {candidate.against !== undefined && (
        <p>
          <strong>{messages.against(candidate.against)}</strong>
        </p>
      )}
      <p class="facts">{formatAwardHistory(histories.get(id) ?? [], language)}</p>
      {declaredAwards !== "" && (
        <p>
          {summaryCardMessages[language].declaredAwards}: <span lang="vi">{declaredAwards}</span>
        </p>
      )}
      <p class="wide-only">
        <a href={`${url}?framed`} target={paneName}>
          {messages.showBeside}
          <span class="hidden"> – {name}</span>
        </a>
      </p>
      <div class="narrow-only">
        <Fold title={messages.dossier}>
          {/* viewer.js replaces the link with a frame. Hundreds of empty frames would be slow. */}
          <div class="viewer" data-src={`${url}?framed`} data-title={name}>
            <p>
              <a href={url} target="_blank">
                {viewerMessages[language].newPage}
                <span class="hidden"> – {name}</span>
              </a>
            </p>
          </div>
        </Fold>
      </div>
      {session.body === "council" && (
        <RequestsFold
          candidate={candidate}
          count={requestCounts.find(({ nominationId }) => nominationId === id)}
        />
      )}
      {paper.recused.has(id) ? (
        <p>
          <strong>{explainNoVote(paper, id, language)}</strong>
        </p>
      ) : (
        <FormField
          form={form}
          name={`choice-${id}`}
          more={{ return: <FormField form={form} name={`reason-${id}`} /> }}
        />
      )}
    </section>
  );
};
