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
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { ProposalState } from "#functions/who-may-act/second-approval.rules.ts";
import { decisionSigningCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { normaliseMailbox } from "#schemas/rules/registry/same-person.rules.ts";
import { formatDateTime, dayBefore, toLocalDate, formatLongDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";
import { standInRow } from "../seats/stand-in/stand-in.rules.ts";
import { RegulationDetails, SimulationResults } from "../vote-regulations/rule-simulation.page.tsx";
import type { RuleSimulation } from "../vote-regulations/rule-simulation.rules.ts";
import { approvalMessages } from "./agree.messages.ts";
import { proposalForm } from "./proposal-form.rules.ts";
import { changeKind } from "./proposal-kinds.rules.ts";

type Props = {
  readonly proposal: Proposal;
  readonly organisation: string;
  /** Name of the current or former holder, if the seat is being handed over. */
  readonly fromName?: string | undefined;
  readonly state: ProposalState;
  readonly today: LocalDate;
  /** How a proposed voting rule would have changed past results. */
  readonly rehearsal?: RuleSimulation | undefined;
  /** The passkey challenge, if the approver has a passkey. `passkeyFailed` is set after a failed attempt. */
  readonly proof?: PasskeyRequest;
  readonly passkeyFailed?: boolean;
  /** The form, if it was submitted with neither answer chosen. */
  readonly form?: FormState;
  /** The viewer cannot answer, but may withdraw. */
  readonly isOwn?: boolean;
};

/** Renders a registry proposal with the form to approve or reject it, or its outcome once it is no longer pending. */
export function ProposalPage(props: Props) {
  const pageContext = usePageContext();
  const { proposal, state, proof } = props;
  const { language } = pageContext;
  const messages = approvalMessages[language];
  const changeMessages = messages[changeKind(proposal)];
  const { answer, duringVote } = proposal;
  const nonSeatMessages = "states" in changeMessages ? changeMessages : undefined;
  if (state !== "waiting") {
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
          <p>{messages.done}</p>
        </Notice>
        <ProposalDetails {...props} />
      </Layout>
    );
  }
  const voteNotice = duringVote && (
    <Notice kind="warning" title={messages.duringVote.title}>
      <p>{messages.duringVote.detail(duringVote.title, formatDateTime(duringVote.closesAt, language))}</p>
    </Notice>
  );
  const until = formatDateTime(proposal.expires, language);
  const lead = changeMessages.lead(proposal.by.name, until);
  if (props.isOwn)
    return (
      <Layout title={changeMessages.title}>
        <PageHead title={changeMessages.title} lead={proposal.refuses ? lead : messages.own.lead(until)} />
        <ProposalDetails {...props} />
        {voteNotice}
        <ConfirmStep action={pagePathname(pageContext)} kind="secondary" submitLabel={messages.own.withdraw} />
      </Layout>
    );
  const { form = proposalForm(language, proposal).blank() } = props;
  return (
    <Layout title={changeMessages.title} {...(proof && { script: "passkey" })}>
      <FormProblems form={form} />
      {props.passkeyFailed === true && <PasskeyRejectedNotice />}
      <PageHead title={changeMessages.title} lead={lead} />
      <ProposalDetails {...props} />
      {(proposal.renewal === "heads" || proposal.renewal === "council") && <p>{messages.renewed}</p>}
      {voteNotice}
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

const usesProposersMailbox = ({ by, to }: Proposal): boolean =>
  to.personId !== by.personId && normaliseMailbox(to.email) === normaliseMailbox(by.email);

/** A seat never ends retroactively: the earliest last day is the day before the approval. */
function effectiveLastDay(ends: LocalDate, { proposal, state, today }: Props): LocalDate {
  if (state !== "waiting" && state !== "agreed") return ends;
  const earliest = dayBefore(proposal.answer ? toLocalDate(proposal.answer.at) : today);
  return ends < earliest ? earliest : ends;
}

/** A seat never starts retroactively: the earliest first day is that of the approval. */
function firstDayRows({ proposal, state, today }: Props) {
  const { language } = usePageContext();
  const { standsIn, answer } = proposal;
  if (state !== "waiting" && state !== "agreed") return standsIn ? [standInRow(standsIn, language)] : [];
  const earliest = answer ? toLocalDate(answer.at) : today;
  if (standsIn) {
    const from = standsIn.from > earliest ? standsIn.from : earliest;
    return [standInRow({ ...standsIn, from }, language)];
  }
  return changeKind(proposal) === "added"
    ? [
        {
          label: approvalMessages[language].merger.since,
          value: formatLongDate(earliest, language),
        },
      ]
    : [];
}

function ProposalDetails(props: Props) {
  const { language } = usePageContext();
  const { proposal, organisation, fromName } = props;
  const messages = approvalMessages[language];
  const { roleNames, signing } = registryMessages[language];
  const { seat, to, reason, by, corrects } = proposal;
  const before = corrects ? `${corrects.name}, ${corrects.email}` : fromName;
  const { from: fromLabel, to: toLabel } = corrects ? messages.record : messages;
  const signsAs = decisionSigningCapacities.find((form) => form === proposal.signsAs);
  const reasonRows = [
    { label: messages.reason, value: reason },
    { label: messages.by, value: by.name },
  ];
  if (proposal.refuses)
    return <SummaryList rows={[{ label: messages.refusal.dossier, value: proposal.refuses.dossier }, ...reasonRows]} />;
  if (proposal.regulates) {
    const extraRows = [{ label: messages.by, value: by.name }];
    return <RegulationDetails regulation={proposal.regulates} more={extraRows} />;
  }
  if (proposal.merges) {
    const { heir: successor, before: merged } = proposal.merges;
    const { merger } = messages;
    return (
      <SummaryList
        rows={[
          { label: merger.before, value: merged.join("\n") },
          { label: merger.after, value: `${successor.name}, ${successor.province}` },
          { label: merger.since, value: formatLongDate(successor.from, language) },
          ...reasonRows,
        ]}
      />
    );
  }
  return (
    <SummaryList
      rows={[
        { label: messages.role, value: roleNames[seat.role] },
        { label: messages.organisation, value: organisation },
        ...(before === undefined ? [] : [{ label: fromLabel, value: before }]),
        proposal.ends === undefined
          ? { label: toLabel, value: `${to.name}, ${to.email}` }
          : {
              label: messages.ended.until,
              value: formatLongDate(effectiveLastDay(proposal.ends, props), language),
            },
        ...firstDayRows(props),
        ...(signsAs === undefined ? [] : [{ label: messages.signsAs, value: signing[signsAs].label }]),
        ...reasonRows,
      ]}
    />
  );
}
