import type { Mandate } from "../../../schemas/ballots/ballot-box.ts";
import type { AbsenceRule } from "../../../schemas/catalogue/absence-rules.ts";
import type { Session, SessionHead, Voter } from "../../../schemas/session.ts";
import { Button } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { untickedError } from "../../platform/components/consent.tsx";
import {
  CheckboxField,
  ErrorSummary,
  HiddenNonce,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { candidatesOf } from "../../../schemas/rules/rounds.rules.ts";
import type { DeputyForm, DeputyFormError } from "./deputy.rules.ts";
import { deputyWords } from "./deputy.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: SessionHead;
  readonly rule: Pick<AbsenceRule, "deputyIs">;
  readonly typed?: DeputyForm;
  readonly errors?: readonly DeputyFormError[];
  /** Something came that the form does not offer. */
  readonly notOffered?: boolean;
};

/** Where a member who cannot take part says who votes instead. */
export const DeputyPage = ({ frame, session, rule, typed, errors = [], notOffered }: Props) => {
  const { language } = frame;
  const words = deputyWords[language];
  const wrong = errors.map(({ field, problem }) => ({ field, message: words.errors[problem] }));
  const field = { language, errors: wrong };
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={wrong} />
      {notOffered === true && (
        <Notice kind="problem" title={words.notOffered}>
          <p>{words.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead
        title={words.title}
        over={session.title}
        lead={words.lead(rule.deputyIs[language])}
      />
      <p>{words.replaces}</p>
      <form method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <TextField {...field} name="name" label={words.name} value={typed?.name} maxlength={120} />
        <TextField
          {...field}
          name="position"
          label={words.position}
          hint={words.positionHint}
          value={typed?.position}
          maxlength={200}
        />
        <TextField
          {...field}
          name="email"
          type="email"
          inputmode="email"
          label={words.email}
          hint={words.emailHint}
          value={typed?.email}
          maxlength={200}
        />
        <div class="acts">
          <Button name="step" value="review">
            {words.review}
          </Button>
          <a href={pathOf(frame).replace(/\/deputy$/, "")}>{words.back}</a>
        </div>
      </form>
    </Layout>
  );
};

type DeputyReviewPageProps = {
  readonly frame: Frame;
  readonly session: Session;
  readonly member: Voter;
  /** As it would stand. */
  readonly mandate: Mandate;
  readonly form: DeputyForm;
};

/** Who would vote instead, on whom not, and what follows: before the act. */
export const DeputyReviewPage = ({
  frame,
  session,
  member,
  mandate,
  form,
}: DeputyReviewPageProps) => {
  const words = deputyWords[frame.language];
  const without = [...member.recusedFrom, ...mandate.recusedFrom];
  const recused = candidatesOf(session, mandate.round)
    .filter(({ nominationId }) => without.includes(nominationId))
    .map(({ name }) => name);
  return (
    <Layout frame={frame} title={words.reviewTitle}>
      <PageHead title={words.reviewTitle} over={session.title} lead={words.replaces} />
      <SummaryList
        rows={[
          { label: words.deputy, value: form.name },
          { label: words.position, value: form.position },
          { label: words.email, value: form.email },
          {
            label: words.recused,
            value: recused.length === 0 ? words.recusedNone : recused.join("; "),
          },
        ]}
      />
      <p>{words.recusedWhy}</p>
      <p>{words.both}</p>
      <p>
        {words.secondRound} {words.until}
      </p>
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.confirm}
        preview={{ step: "name", edit: words.edit }}
        values={form}
      />
    </Layout>
  );
};

type NamedDeputyPageProps = {
  readonly frame: Frame;
  readonly session: SessionHead;
  readonly mandate: Mandate;
  /** The form was submitted without the choice to withdraw the deputy. */
  readonly unticked?: boolean;
};

/** Who votes for a member, and the way to take that back. */
export const NamedDeputyPage = ({ frame, session, mandate, unticked }: NamedDeputyPageProps) => {
  const words = deputyWords[frame.language];
  const errors = unticked === true ? [untickedError("step", frame.language)] : [];
  return (
    <Layout frame={frame} title={words.namedTitle}>
      <ErrorSummary language={frame.language} errors={errors} />
      <PageHead title={session.title} over={session.bodyName} />
      <Notice kind="done" title={words.namedTitle}>
        <p>{words.namedLead}</p>
      </Notice>
      <SummaryList
        rows={[
          { label: words.deputy, value: mandate.name },
          { label: words.position, value: mandate.position },
          { label: words.email, value: mandate.email },
        ]}
      />
      <p>{words.secondRound}</p>
      <p>{words.takeBackLead}</p>
      <form method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="mandate" value={mandate.id} />
        <CheckboxField
          language={frame.language}
          name="step"
          value="take-back"
          label={words.takeBackChoice}
          errors={errors}
        />
        <div class="acts">
          <Button kind="secondary">{words.takeBack}</Button>
        </div>
      </form>
    </Layout>
  );
};
