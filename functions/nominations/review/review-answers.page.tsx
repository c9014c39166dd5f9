import type { Child } from "hono/jsx";
import { Button, type ButtonKind } from "../../platform/components/button.tsx";
import {
  CheckboxField,
  type FieldError,
  HiddenNonce,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { isFrozen } from "../freeze.rules.ts";
import { GivenFields } from "../scores.page.tsx";
import type { ReviewMatter } from "./matter.rules.ts";
import {
  nextStage,
  partsOf,
  partTitle,
  type Review,
  takesScore,
  type TypedReview,
} from "./review.rules.ts";
import { reviewWords } from "./review.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly matter: ReviewMatter;
  readonly typed: TypedReview;
  readonly errors: readonly FieldError[];
};

/** The three answers: each a form of its own, whose consequence is said before its button. */
export const ReviewAnswers = (props: Props) => {
  const { language } = props.frame;
  const words = reviewWords[language];
  const { nomination, stage, ownerName } = props.matter;
  const next = nextStage(nomination, stage.stage, language);
  return (
    <section aria-labelledby="answer">
      <h2 id="answer">{words.answer}</h2>
      <p>{words.answerLead}</p>
      {isFrozen(nomination) ? (
        <NoApproval {...props} />
      ) : (
        <AnswerForm
          {...props}
          answer="approve"
          words={words.approve}
          then={words.approve.then(next)}
        >
          {takesScore(stage.stage) && nomination.scoreSheet && (
            <GivenFields
              language={language}
              lines={nomination.scoreSheet.lines}
              column="appraised"
              typed={(field) => props.typed[field]}
              errors={props.errors}
            />
          )}
          {takesScore(stage.stage) && !nomination.scoreSheet && (
            <TextField
              language={language}
              name="score"
              label={words.approve.score}
              hint={words.approve.scoreHint}
              value={props.typed["score"]}
              errors={props.errors}
              inputmode="numeric"
              maxlength={3}
              width="short"
            />
          )}
          <CheckboxField
            language={language}
            name="approval"
            postedAs="answer"
            value="approve"
            label={words.approve.choice}
            checked={props.typed["answer"] === "approve"}
            errors={props.errors}
          />
        </AnswerForm>
      )}
      <AnswerForm
        {...props}
        answer="return"
        words={words.giveBack}
        then={words.giveBack.then(ownerName)}
      >
        <ReturnParts {...props} />
      </AnswerForm>
      <AnswerForm
        {...props}
        answer="reject"
        words={words.reject}
        then={words.reject.then(ownerName)}
      >
        <TextArea
          language={language}
          name="reason"
          label={words.reject.reason}
          hint={words.reject.reasonHint}
          value={props.typed["reason"]}
          errors={props.errors}
          rows={4}
        />
      </AnswerForm>
    </section>
  );
};

/** Instead of the button that approves: why there is none, and the score that was typed. */
const NoApproval = ({ frame: { language }, typed }: Props) => {
  const { approve, frozen } = reviewWords[language];
  return (
    <details class="answer" open>
      <summary>
        <h3>{approve.title}</h3>
      </summary>
      <p>{frozen.noAct}</p>
      {(typed["score"] ?? "") !== "" && <p>{frozen.score(typed["score"] ?? "")}</p>}
    </details>
  );
};

const kinds: Readonly<Record<Review["answer"], ButtonKind>> = {
  approve: "agree",
  return: "secondary",
  reject: "danger",
};

type FormProps = Pick<Props, "frame" | "typed"> & {
  readonly answer: Review["answer"];
  readonly words: { readonly title: string; readonly act: string };
  readonly then: string;
  readonly children?: Child;
};

const AnswerForm = ({ frame, typed, answer, words, then, children }: FormProps) => (
  <details class={`answer is-${answer}`} open={answer === "approve" || typed["answer"] === answer}>
    <summary>
      <h3>{words.title}</h3>
    </summary>
    <form method="post" action={pathOf(frame)}>
      <HiddenNonce frame={frame} />
      <p>{then}</p>
      {children}
      <div class="acts">
        {/* Returning and rejecting need a typed reason; approving needs its box ticked. */}
        <Button
          kind={kinds[answer]}
          {...(answer !== "approve" && { name: "answer", value: answer })}
        >
          {words.act}
        </Button>
      </div>
    </form>
  </details>
);

const ReturnParts = ({ frame: { language }, matter, typed, errors }: Props) => {
  const words = reviewWords[language].giveBack;
  return (
    <>
      {partsOf(matter.nomination.award).map((part) => {
        const title = partTitle(part, language);
        return (
          <div class="part">
            <CheckboxField
              language={language}
              name={`fix-${part}`}
              label={words.part(title)}
              checked={typed[`fix-${part}`] === "yes"}
              errors={errors}
            />
            <TextArea
              language={language}
              name={`why-${part}`}
              label={words.why(title)}
              hint={part === "tax-confirmation" ? words.whyHint : undefined}
              value={typed[`why-${part}`]}
              errors={errors}
              rows={2}
            />
          </div>
        );
      })}
    </>
  );
};
