import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import {
  passkeyFormAttributes,
  type PasskeyRequest,
  PasskeyFields,
  PasskeyRejectedNotice,
} from "#functions/platform/components/forms/passkey-fields.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { ProposalState } from "#functions/who-may-act/second-approval.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { changeKind } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { normaliseMailbox } from "#schemas/rules/registry/same-person.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";
import { type OtherRoles, OtherRolesSection } from "../seats/other-roles/other-roles.page.tsx";
import { SimulationResults } from "../vote-regulations/rule-simulation.page.tsx";
import type { RuleSimulation } from "../vote-regulations/rule-simulation.rules.ts";
import { approvalMessages } from "./agree.messages.ts";
import { ProposalDetails, type ProposalView } from "./proposal-details.page.tsx";
import { proposalForm } from "./proposal-form.rules.ts";

type Props = ProposalView & {
  /** How a proposed voting rule would have changed past results. */
  readonly rehearsal?: RuleSimulation | undefined;
  /** The passkey challenge, if the approver has a passkey. `passkeyFailed` is set after a failed attempt. */
  readonly proof?: PasskeyRequest;
  readonly passkeyFailed?: boolean;
  /** The form, if it was submitted with neither answer chosen. */
  readonly form?: FormState;
  /** The viewer cannot answer, but may withdraw. */
  readonly isOwn?: boolean;
  /** The names of those who may answer, for a viewer who may withdraw. */
  readonly approvers?: readonly string[];
  /** For the same viewer: her open proposals of this person for other roles, and the roles that the person holds. */
  readonly siblings?: readonly Proposal[];
  readonly otherRoles?: OtherRoles | undefined;
};

/** Renders a registry proposal with the form to approve or reject it, or its outcome once it is no longer pending. */
export function ProposalPage(props: Props) {
  const { state, isOwn } = props;
  if (state !== "waiting") return <OutcomePage {...props} state={state} />;
  return isOwn ? <OwnProposalPage {...props} /> : <AnswerPage {...props} />;
}

function OutcomePage(props: Props & { readonly state: Exclude<ProposalState, "waiting"> }) {
  const { language } = usePageContext();
  const { proposal, state } = props;
  const { answer } = proposal;
  const { messages, changeMessages, nonSeatMessages } = selectMessages(proposal, language);
  const outcomes = {
    ...messages.states,
    ...nonSeatMessages?.states,
    agreed: changeMessages.agreed,
    changed: messages.changed,
    withdrawn: messages.withdrawn,
    lastAdministrator: messages.lastAdministrator,
  };
  const { title, detail } = outcomes[state];

  return (
    <Layout title={title}>
      <PageHead
        title={title}
        caption={nonSeatMessages?.title ?? registryMessages[language].roleNames[proposal.seat.role]}
      />
      <Notice kind={state === "agreed" ? "done" : "info"} title={detail}>
        {answer && state !== "withdrawn" && (
          <p>{messages.answered(answer.by.name, formatDateTime(answer.at, language))}</p>
        )}
        {!props.siblings?.[0] && !props.otherRoles && <p>{messages.done}</p>}
      </Notice>
      <ProposalDetails {...props} />
      <RelatedRoles {...props} />
    </Layout>
  );
}

function OwnProposalPage(props: Props) {
  const pageContext = usePageContext();
  const { proposal, approvers = [] } = props;
  const { messages, changeMessages } = selectMessages(proposal, pageContext.language);
  const until = formatDateTime(proposal.expires, pageContext.language);
  const lead = proposal.refuses ? changeMessages.lead(proposal.by.name, until) : messages.own.lead(until);

  return (
    <Layout title={changeMessages.title}>
      <PageHead title={changeMessages.title} lead={lead} />
      <ProposalDetails {...props} />
      {approvers.length > 0 && <p>{messages.own.approvers(approvers.join("; "))}</p>}
      <OpenVoteNotice proposal={proposal} />
      <ConfirmStep action={pagePathname(pageContext)} kind="secondary" submitLabel={messages.own.withdraw} />
      <RelatedRoles {...props} />
    </Layout>
  );
}

function RelatedRoles({ proposal, siblings = [], otherRoles }: Props) {
  const { language } = usePageContext();
  const { roleNames } = registryMessages[language];
  const links = siblings.map(({ id, seat }) => ({ href: routes.registryProposal(id), title: roleNames[seat.role] }));

  return (
    <>
      {links.length > 0 && (
        <section aria-labelledby="other-proposals">
          <h2 id="other-proposals">{approvalMessages[language].own.others(proposal.to.name)}</h2>
          <LinkList items={links} />
        </section>
      )}
      <OtherRolesSection other={otherRoles} />
    </>
  );
}

function AnswerPage(props: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const { proposal, proof, form = proposalForm(language, proposal).blank() } = props;
  const { messages, changeMessages, nonSeatMessages } = selectMessages(proposal, language);
  const lead = changeMessages.lead(proposal.by.name, formatDateTime(proposal.expires, language));
  const isRenewed = proposal.renewal === "heads" || proposal.renewal === "council";

  return (
    <Layout title={changeMessages.title} {...(proof && { script: "passkey" })}>
      <FormProblems form={form} />
      {props.passkeyFailed === true && <PasskeyRejectedNotice />}
      <PageHead title={changeMessages.title} lead={lead} />
      <ProposalDetails {...props} />
      {isRenewed && <p>{messages.renewed}</p>}
      <OpenVoteNotice proposal={proposal} />
      {usesProposersMailbox(proposal) && (
        <Notice kind="warning" title={messages.proposersMailbox.title}>
          <p>{messages.proposersMailbox.detail}</p>
        </Notice>
      )}
      {props.rehearsal && (
        <SimulationResults
          simulation={props.rehearsal}
          more={
            <p class="action">
              <a href={`?after=${encodeURIComponent(props.rehearsal.next ?? "")}`}>{messages.regulation.more}</a>
            </p>
          }
        />
      )}
      <form
        class="confirm"
        method="post"
        action={pagePathname(pageContext)}
        {...(proof && passkeyFormAttributes(language, "agreed"))}
      >
        <h2>{messages.actTitle}</h2>
        <p>{nonSeatMessages?.check ?? messages.check}</p>
        <p>{changeMessages.consequence}</p>
        <FormFields form={form} />
        {proof && <PasskeyFields proof={proof} />}
        <CsrfField />
        <div class="acts">
          <Button>{messages.send}</Button>
        </div>
      </form>
    </Layout>
  );
}

function OpenVoteNotice({ proposal: { duringVote } }: Pick<Props, "proposal">) {
  const { language } = usePageContext();
  const messages = approvalMessages[language].duringVote;
  if (!duringVote) return null;

  return (
    <Notice kind="warning" title={messages.title}>
      <p>{messages.detail(duringVote.title, formatDateTime(duringVote.closesAt, language))}</p>
    </Notice>
  );
}

/** A change that concerns no seat has its own wording for some of the common texts. */
function selectMessages(proposal: Proposal, language: Language) {
  const messages = approvalMessages[language];
  const changeMessages = messages[changeKind(proposal)];
  const nonSeatMessages = "states" in changeMessages ? changeMessages : undefined;
  return { messages, changeMessages, nonSeatMessages };
}

const usesProposersMailbox = ({ by, to }: Proposal): boolean =>
  to.personId !== by.personId && normaliseMailbox(to.email) === normaliseMailbox(by.email);
