import { renumberingMessages } from "#functions/nominations/dispatch/renumbering.messages.ts";
import { formatNameAs, toRenumberingKey } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList, type SummaryRow } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Language } from "#schemas/primitives.ts";
import {
  getStandingNumber,
  type ProvinceSubmission,
  type Renumbering,
} from "#schemas/submissions/province-submission.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { LinkedNotice, RenumberedNotice } from "./renumbering-notices.page.tsx";
import { asksSwap, confirmationForm, dropForm, type LinkedRenumberings } from "./renumbering.rules.ts";

export type RenumberingPageProps = {
  readonly paper: ProvinceSubmission;
  readonly isSender: boolean;
  readonly mayConfirm: boolean;
  /** Set while a correction waits. */
  readonly linked: LinkedRenumberings | undefined;
  readonly proposal?: FormState;
  /** This and `dropping` are set if their form came back with an error. */
  readonly confirmation?: FormState;
  readonly dropping?: FormState;
  readonly problem?: keyof typeof renumberingMessages.vi.problems;
};

/** Renders a filed paper's number beside its signed copy, with the form that corrects it or answers a correction. */
export function RenumberingPage(props: RenumberingPageProps) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = renumberingMessages[language];
  const { paper, proposal, problem } = props;
  const path = pagePathname(pageContext);
  const posted = proposal ?? props.confirmation ?? props.dropping;
  const toHref = ({ id }: ProvinceSubmission) => `${path.replace(paper.id, id)}?renumber`;
  const pages = paper.issue?.signed ?? [];

  return (
    <Layout title={messages.title}>
      {posted && <FormProblems form={posted} />}
      {problem && <Notice kind="problem" title={messages.problems[problem]} />}
      <PageHead title={messages.title} caption={paper.issuer} lead={messages.lead} />
      {paper.renumbering ? <Notice kind="warning" title={messages.waits} /> : <RenumberedNotice submission={paper} />}
      <SummaryList rows={listRows(paper, language)} />
      {pages.map((_, index) => (
        <p class="action">
          <a href={`${path}?renumber&file=${index + 1}`} target="_blank">
            {messages.signedCopy(index + 1, pages.length)}
          </a>
        </p>
      ))}
      <LinkedNotice linked={props.linked} toHref={(other) => toHref(other.paper)} toBlockerHref={toHref} />
      {proposal && (
        <Form form={proposal} action={`${path}?renumber`}>
          <FormFields form={proposal} names={["number", ...(asksSwap(proposal) ? ["swaps"] : []), "date", "reason"]} />
          <div class="acts">
            <Button>{messages.propose}</Button>
          </div>
        </Form>
      )}
      {paper.renumbering && !proposal && <Answers {...props} renumbering={paper.renumbering} />}
      {props.isSender && (
        <p class="action">
          <a href={path}>{messages.back}</a>
        </p>
      )}
    </Layout>
  );
}

function listRows(paper: ProvinceSubmission, language: Language): SummaryRow[] {
  const messages = renumberingMessages[language];
  const standing = { label: messages.standing, value: formatNameAs(paper, getStandingNumber(paper), language) };
  if (!paper.renumbering) return [standing];

  const { proposed, reason } = paper.renumbering;
  return [
    standing,
    { label: messages.proposed, value: formatNameAs(paper, paper.renumbering, language) },
    { label: messages.reason, value: reason },
    { label: messages.proposer, value: `${proposed.by.name}, ${formatDateTime(proposed.at, language)}` },
  ];
}

function Answers(props: RenumberingPageProps & { readonly renumbering: Renumbering }) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = renumberingMessages[language];
  const action = `${pagePathname(pageContext)}?renumber`;
  const confirmation =
    props.confirmation ?? confirmationForm(language, props.renumbering, props.linked?.others).blank();
  const dropping = props.dropping ?? dropForm(language).blank();

  return (
    <>
      {props.mayConfirm && !props.linked?.blocker && (
        <Form form={confirmation} action={action}>
          <FormFields form={confirmation} />
          <div class="acts">
            <Button>{messages.confirm}</Button>
          </div>
        </Form>
      )}
      <details open={props.dropping !== undefined}>
        <summary>{messages.drop}</summary>
        <Form form={dropping} action={action}>
          <FormFields form={dropping} />
          <div class="acts">
            <Button kind="danger" name="drop" value={toRenumberingKey(props.renumbering)}>
              {messages.drop}
            </Button>
          </div>
        </Form>
      </details>
    </>
  );
}
