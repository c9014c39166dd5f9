import type { Answer, SessionHead } from "../../../schemas/session.ts";
import { Button } from "../../platform/components/button.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { HiddenAnswers } from "../hidden-answers.page.tsx";
import { voteWords } from "../votes.messages.ts";
import type { BallotPaper } from "./ballot.rules.ts";
import { ballotWords } from "./ballot.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: SessionHead;
  readonly paper: BallotPaper;
  readonly answers: readonly Answer[];
};

/** The ballot as it will be cast, with the way back to change it. */
export const BallotReviewPage = ({ frame, session, paper, answers }: Props) => {
  const { language } = frame;
  const words = ballotWords[language];
  const answerTo = (id: string) => answers.find(({ nominationId }) => nominationId === id);
  return (
    <Layout frame={frame} title={words.reviewTitle}>
      <PageHead title={words.reviewTitle} over={session.title} lead={words.reviewLead} />
      <SummaryList
        rows={paper.candidates.map(({ nominationId, name }) => {
          const answer = answerTo(nominationId);
          if (!answer) return { label: name, value: words.recused };
          const choice = voteWords[language].choices[answer.choice];
          return {
            label: name,
            value: answer.choice === "return" ? `${choice}: ${answer.reason}` : choice,
          };
        })}
      />
      <form method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <HiddenAnswers answers={answers} />
        <div class="acts">
          <Button kind="agree" name="step" value="cast">
            {words.cast}
          </Button>
          <Button kind="secondary" name="step" value="edit">
            {words.edit}
          </Button>
        </div>
      </form>
    </Layout>
  );
};
