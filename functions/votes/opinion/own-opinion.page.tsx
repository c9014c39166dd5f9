import type { PinnedScan } from "../../../schemas/ballots/opinion.ts";
import type { Session } from "../../../schemas/session.ts";
import type { PaperReading } from "../../../schemas/ballots/written-opinion.ts";
import { Button } from "../../platform/components/button.tsx";
import { untickedError } from "../../platform/components/consent.tsx";
import { CheckboxField, ErrorSummary, HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { ballotWords } from "../ballot/ballot.messages.ts";
import { HiddenAnswers } from "../hidden-answers.page.tsx";
import { candidatesOf } from "../../../schemas/rules/rounds.rules.ts";
import { voteWords } from "../votes.messages.ts";
import { opinionWords } from "./opinion.messages.ts";
import { ScanLinks } from "./scan-links.page.tsx";

type Props = {
  readonly frame: Frame;
  readonly session: Session;
  readonly round: number;
  /** Where the member's ballot is. */
  readonly ballot: string;
  readonly reading: PaperReading;
  readonly scan: PinnedScan;
  readonly enteredBy: string;
  readonly comparedBy: string | undefined;
  /** The member may still vote. */
  readonly open: boolean;
  /** It was counted, so that its receipt is of use. */
  readonly counted: boolean;
  /** The form was submitted without the choice to cast it. */
  readonly unticked: boolean;
};

/** What was typed in as a member's own, for that member alone: to confirm it, or to vote otherwise. */
export const OwnOpinionPage = (props: Props) => {
  const { frame, session, round, ballot, reading, open, counted } = props;
  const { own } = opinionWords[frame.language];
  const { choices } = voteWords[frame.language];
  const saidOf = (id: string) => {
    const answer = reading.answers.find(({ nominationId }) => nominationId === id);
    if (!answer) return ballotWords[frame.language].recused;
    const choice = choices[answer.choice];
    return answer.choice === "return" ? `${choice}: ${answer.reason}` : choice;
  };
  const errors = open && props.unticked ? [untickedError("step", frame.language)] : [];
  return (
    <Layout frame={frame} title={own.title}>
      <ErrorSummary language={frame.language} errors={errors} />
      <PageHead title={own.title} over={session.title} lead={own.lead} />
      <SummaryList
        rows={[
          { label: own.enteredBy, value: props.enteredBy },
          { label: own.comparedBy, value: props.comparedBy ?? own.nobody },
          {
            label: own.scan,
            value: (
              <ScanLinks
                language={frame.language}
                href={`${ballot}/opinion/scan`}
                scan={props.scan}
              />
            ),
          },
          ...candidatesOf(session, round).map(({ nominationId, name }) => ({
            label: name,
            value: saidOf(nominationId),
          })),
          ...(counted && reading.receipt !== undefined
            ? [{ label: own.receipt, value: <strong>{reading.receipt}</strong> }]
            : []),
        ]}
      />
      {counted && <p>{own.receiptUse}</p>}
      {open ? (
        <form method="post" action={ballot}>
          <HiddenNonce frame={frame} />
          <HiddenAnswers answers={reading.answers} />
          <input type="hidden" name="from" value="opinion" />
          <p>{own.choice}</p>
          <CheckboxField
            language={frame.language}
            name="step"
            value="cast"
            label={own.checked}
            errors={errors}
          />
          <div class="acts">
            <Button kind="agree">{own.confirm}</Button>
          </div>
        </form>
      ) : null}
      <p>
        <a href={ballot}>{open ? own.otherwise : own.back}</a>
      </p>
    </Layout>
  );
};
