import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import type { AbsenceRule } from "#schemas/catalogue/votes/absence-rules.ts";
import { roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session, SessionSummary, Voter } from "#schemas/votes/session.ts";
import { deputyMessages } from "./deputy.messages.ts";
import { type DeputyForm, type deputyForm, takeBackForm } from "./deputy.rules.ts";

type Props = {
  readonly session: SessionSummary;
  readonly rule: Pick<AbsenceRule, "deputyIs">;
  readonly form: StateOf<typeof deputyForm>;
  /** The submission contained a value that the form does not offer. */
  readonly notOffered?: boolean;
};

/** Renders the form on which a member who cannot take part names a deputy. */
export function DeputyPage({ session, rule, form, notOffered }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = deputyMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {notOffered === true && (
        <Notice kind="problem" title={messages.notOffered}>
          <p>{messages.notOfferedNext}</p>
        </Notice>
      )}
      <PageHead title={messages.title} caption={session.title} lead={messages.lead(rule.deputyIs[language])} />
      <p>{messages.replaces}</p>
      <Form form={form}>
        <FormFields form={form} />
        <div class="acts">
          <Button name="step" value="review">
            {messages.review}
          </Button>
          <a href={pagePathname(pageContext).replace(/\/deputy$/, "")}>{messages.back}</a>
        </div>
      </Form>
    </Layout>
  );
}

type DeputyReviewPageProps = {
  readonly session: Session;
  readonly member: Voter;
  /** The mandate that confirming would create. */
  readonly mandate: Mandate;
  readonly form: DeputyForm;
};

/** Renders the confirmation page for naming a deputy, including the nominees the deputy may not vote on. */
export function DeputyReviewPage({ session, member, mandate, form }: DeputyReviewPageProps) {
  const pageContext = usePageContext();
  const messages = deputyMessages[pageContext.language];
  const recusedIds = [...member.recusedFrom, ...mandate.recusedFrom];
  const recused = roundCandidates(session, mandate.round)
    .filter(({ nominationId }) => recusedIds.includes(nominationId))
    .map(({ name }) => name);
  return (
    <Layout title={messages.reviewTitle}>
      <PageHead title={messages.reviewTitle} caption={session.title} lead={messages.replaces} />
      <SummaryList
        rows={[
          { label: messages.deputy, value: form.name },
          { label: messages.position, value: form.position },
          { label: messages.email, value: form.email },
          {
            label: messages.recused,
            value: recused.length === 0 ? messages.recusedNone : abridgeNames(recused, pageContext.language),
          },
        ]}
      />
      <p>{messages.recusedWhy}</p>
      <p>{messages.both}</p>
      <p>
        {messages.secondRound} {messages.until}
      </p>
      <ConfirmStep
        action={pagePathname(pageContext)}
        submitLabel={messages.confirm}
        preview={{ step: "name", edit: messages.edit }}
        values={form}
      />
    </Layout>
  );
}

type NamedDeputyPageProps = {
  readonly session: SessionSummary;
  readonly mandate: Mandate;
  /** The submitted form, if it lacked the choice to withdraw the deputy. */
  readonly form?: StateOf<typeof takeBackForm>;
};

/** Renders a member's current deputy, with a form to withdraw them. */
export function NamedDeputyPage({ session, mandate, form: posted }: NamedDeputyPageProps) {
  const { language } = usePageContext();
  const form = posted ?? takeBackForm(language).blank();
  const messages = deputyMessages[language];
  return (
    <Layout title={messages.namedTitle}>
      <FormProblems form={form} />
      <PageHead title={session.title} caption={session.bodyName} />
      <Notice kind="done" title={messages.namedTitle}>
        <p>{messages.namedLead}</p>
      </Notice>
      <SummaryList
        rows={[
          { label: messages.deputy, value: mandate.name },
          { label: messages.position, value: mandate.position },
          { label: messages.email, value: mandate.email },
        ]}
      />
      <p>{messages.secondRound}</p>
      <p>{messages.takeBackLead}</p>
      <Form form={form}>
        <input type="hidden" name="mandate" value={mandate.id} />
        <FormFields form={form} />
        <div class="acts">
          <Button kind="secondary">{messages.takeBack}</Button>
        </div>
      </Form>
    </Layout>
  );
}
