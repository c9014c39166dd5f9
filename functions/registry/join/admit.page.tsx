import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState, StateOf } from "#functions/platform/forms/form.rules.ts";
import { formatDeadline } from "#functions/platform/messages/deadline.messages.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import type { JoinRecord } from "#schemas/registry/joining.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isNationalUnit } from "#schemas/rules/registry/national-unit.rules.ts";
import { formatDateTime, toLocalDate, formatLongDate } from "#schemas/values/dates.ts";
import { describeUnit } from "../organisations/describe-unit.messages.ts";
import type { UnitMatch } from "../organisations/duplicate-unit.rules.ts";
import { admitMessages } from "./admit.messages.ts";
import type { confirmJoinForm } from "./admit.rules.ts";

export type JoinRequestView = {
  readonly unit: Organisation;
  readonly joining: JoinRecord;
  readonly applicant: Person;
};

type Props = JoinRequestView & {
  /**
   * Identifies what the page showed (request version and duplicate). A confirmation is accepted only if that has not
   * changed.
   */
  readonly seenState: string;
  readonly form: StateOf<typeof confirmJoinForm>;
  readonly refusalForm: FormState;
  /** The existing unit that the request duplicates, if any; `officers` names its officers. */
  readonly duplicate: Organisation | undefined;
  readonly matchedBy: UnitMatch | undefined;
  readonly officers: readonly string[];
  readonly changed?: boolean;
};

/**
 * Renders a cooperative's join request, with one form to correct and confirm it and another to refuse it with a reason.
 */
export function JoinRequestPage(props: Props) {
  const pageContext = usePageContext();
  const { joining, form, refusalForm, duplicate, matchedBy, changed } = props;
  const { language } = pageContext;
  const messages = admitMessages[language];
  const formatDay = (instant: string) => formatLongDate(toLocalDate(instant), language);
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <FormProblems form={refusalForm} />
      {changed === true && (
        <Notice kind="warning" title={messages.changedTitle}>
          <p>{messages.changed}</p>
        </Notice>
      )}
      <PageHead
        title={messages.title}
        lead={messages.lead(formatDay(joining.at), formatDeadline(joining.due, pageContext))}
      />
      <ApplicantDetails {...props} />
      <Form class="confirm" form={form}>
        <input type="hidden" name="seen" value={props.seenState} />
        <h2>{messages.check}</h2>
        <FormFields form={form} names={["name", "registrationNumber", "place"]} />
        {duplicate && <DuplicateNotice {...props} duplicate={duplicate} />}
        {duplicate && matchedBy !== "number" && <FormField form={form} name="identity" />}
        <p>{messages.consequence}</p>
        <FormField form={form} name="answer" />
        <div class="acts">
          <Button kind="agree">{matchedBy === "number" ? messages.confirmOfficer : messages.confirm}</Button>
        </div>
      </Form>
      {/* A separate form, so that pressing Enter in the reason field cannot confirm the request. */}
      <Form class="confirm" form={refusalForm}>
        <h2>{messages.refuseTitle}</h2>
        <FormFields form={refusalForm} />
        <div class="acts">
          <Button kind="secondary" name="answer" value="refused">
            {messages.refuse}
          </Button>
        </div>
      </Form>
      <BackLink />
    </Layout>
  );
}

function ApplicantDetails({ unit, joining, applicant }: JoinRequestView) {
  const { language } = usePageContext();
  const messages = admitMessages[language];
  return (
    <SummaryList
      rows={[
        { label: messages.applicant, value: applicant.name },
        { label: messages.position, value: joining.position },
        { label: messages.email, value: applicant.email },
        ...(joining.phone === undefined ? [] : [{ label: messages.phone, value: joining.phone }]),
        { label: messages.province, value: unit.province },
      ]}
    />
  );
}

function DuplicateNotice({ duplicate, matchedBy, officers }: Props & { readonly duplicate: Organisation }) {
  const { language } = usePageContext();
  const messages = admitMessages[language];
  // Anybody may apply under its name, and a reviewer must not learn its people that way.
  if (isNationalUnit(duplicate))
    return (
      <Notice kind="warning" title={messages.duplicateTitle(duplicate.name)}>
        <p>{messages.errors.alliance}</p>
      </Notice>
    );

  return (
    <Notice kind="warning" title={messages.duplicateTitle(duplicate.name)}>
      <p>{describeUnit(duplicate, language)}</p>
      <p>{matchedBy === "number" ? messages.duplicate : messages.similar}</p>
      <p>{officers.length > 0 ? messages.officers(officers.join(", ")) : messages.noOfficers}</p>
      {matchedBy === "number" && <p>{messages.different}</p>}
    </Notice>
  );
}

/** Renders the outcome of a join request, or a notice that applicants cannot answer their own request. */
export function JoinRequestOutcomePage(view: JoinRequestView) {
  const { language } = usePageContext();
  const { unit, joining } = view;
  const messages = admitMessages[language];
  const { answer } = joining;
  const title = answer ? messages[answer.given](unit.name) : messages.own;
  return (
    <Layout title={title}>
      <PageHead title={title} />
      {answer ? (
        <Notice
          kind={answer.given === "confirmed" ? "done" : "info"}
          title={answer.given === "confirmed" ? messages.confirmedNext : messages.refusedNext}
        >
          <p>{messages.answered(answer.by.name, formatDateTime(answer.at, language))}</p>
          {answer.reason !== undefined && <p>{answer.reason}</p>}
        </Notice>
      ) : (
        <p>{messages.ownNext}</p>
      )}
      <ApplicantDetails {...view} />
      <BackLink />
    </Layout>
  );
}

/** Link back to the list, for signed-in viewers only and not for those who followed an emailed link. */
function BackLink() {
  const pageContext = usePageContext();
  const { viewer, language } = pageContext;
  return viewer ? (
    <p class="action">
      <a href={keepListFilter(routes.registryOrganisations(), pageContext)}>{admitMessages[language].back}</a>
    </p>
  ) : null;
}
