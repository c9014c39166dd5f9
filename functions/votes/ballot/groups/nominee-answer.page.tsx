import type { Child } from "hono/jsx";
import { FormField } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { type BallotPaper, whyNotVotable } from "../ballot.rules.ts";

export type QuestionProps = {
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

export type NomineeProps = QuestionProps & { readonly candidate: Candidate };

/** A return's reason opens below all the answers, so that none moves under the voter's finger. */
export const NomineeAnswer = ({ paper, form, candidate: { nominationId: id }, explainNoVote }: NomineeProps) =>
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
