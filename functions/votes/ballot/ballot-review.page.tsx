import type { BallotAnswer } from "../../../schemas/votes/ballot-answer.ts";
import type { SessionSummary } from "../../../schemas/votes/session.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { CsrfField } from "../../platform/components/forms/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { HiddenAnswers } from "./hidden-answers.page.tsx";
import { voteMessages } from "../session/votes.messages.ts";
import { type BallotPaper, explainNoVote } from "./ballot.rules.ts";
import { ballotMessages } from "./ballot.messages.ts";
import { orderByAward } from "./award-groups.rules.ts";

type Props = {
  readonly session: SessionSummary;
  readonly paper: BallotPaper;
  readonly answers: readonly BallotAnswer[];
};

/** Renders the voter's choices for confirmation, with buttons to cast or edit the ballot. */
export const BallotReviewPage = ({ session, paper, answers }: Props) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = ballotMessages[language];
  const findAnswer = (id: string) => answers.find(({ nominationId }) => nominationId === id);
  return (
    <Layout title={messages.reviewTitle}>
      <PageHead title={messages.reviewTitle} caption={session.title} lead={messages.reviewLead} />
      <SummaryList
        rows={orderByAward(paper.candidates).map(({ nominationId, name }) => {
          const answer = findAnswer(nominationId);
          if (!answer)
            return {
              label: name,
              value: explainNoVote(paper, nominationId, language),
            };
          const choice = voteMessages[language].choices[answer.choice];
          return {
            label: name,
            value: answer.choice === "return" ? `${choice}: ${answer.reason}` : choice,
          };
        })}
      />
      <form method="post" action={pagePathname(pageContext)}>
        <CsrfField />
        <HiddenAnswers answers={answers} />
        <div class="acts">
          <Button kind="agree" name="step" value="cast">
            {messages.cast}
          </Button>
          <Button kind="secondary" name="step" value="edit">
            {messages.edit}
          </Button>
        </div>
      </form>
    </Layout>
  );
};
