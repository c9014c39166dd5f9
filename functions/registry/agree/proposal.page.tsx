import { decisionForms } from "../../../schemas/catalogue/signing-forms.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ErrorSummary, HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import {
  askingForPasskey,
  type AskedProof,
  PasskeyFields,
  PasskeyRefused,
} from "../../platform/components/passkey-fields.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayBefore, dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { mailboxOf } from "../../platform/pure/same-person.ts";
import { RegulationFacts, RehearsedResults } from "../rehearsal.page.tsx";
import type { Rehearsal } from "../rehearsal.rules.ts";
import type { ProposalState } from "../second-word.rules.ts";
import { registryWords } from "../show/registry.messages.ts";
import { agreeWords } from "./agree.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly proposal: SeatProposal;
  readonly organisation: string;
  /** Who holds the seat, or held it, where it changes hands. */
  readonly fromName?: string | undefined;
  readonly state: ProposalState;
  readonly today: LocalDate;
  /** What a new rule would have changed. */
  readonly rehearsal?: Rehearsal | undefined;
  /** What the reader's passkey has to answer, where there is one; and whether it just did not. */
  readonly proof?: AskedProof;
  readonly unproven?: boolean;
  /** The form was submitted with neither answer chosen. */
  readonly unanswered?: boolean;
};

/** Who shall get a deciding seat, and the two answers of a second person; or what became of it. */
export const ProposalPage = (props: Props) => {
  const { frame, proposal, state, proof } = props;
  const { language } = frame;
  const words = agreeWords[language];
  const asked = words[changeIn(proposal)];
  const { answer, merges, regulates } = proposal;
  const unseated = regulates
    ? words.regulation
    : merges && (merges.undone ? words.unmerger : words.merger);
  if (state !== "waiting") {
    const outcomes = {
      ...(unseated ?? words).states,
      agreed: asked.agreed,
      changed: words.changed,
      lastAdministrator: words.lastAdministrator,
    };
    const { title, then } = outcomes[state];
    return (
      <Layout frame={frame} title={title}>
        <PageHead
          title={title}
          over={unseated?.title ?? registryWords[language].roleNames[proposal.seat.role]}
        />
        <Notice kind={state === "agreed" ? "done" : "info"} title={then}>
          {answer && <p>{words.answered(answer.by.name, dateAndTime(answer.at, language))}</p>}
          <p>{words.done}</p>
        </Notice>
        <Facts {...props} />
      </Layout>
    );
  }
  const errors = props.unanswered === true ? [{ field: "answer", message: words.unanswered }] : [];
  return (
    <Layout frame={frame} title={asked.title} {...(proof && { script: "passkey" })}>
      <ErrorSummary language={language} errors={errors} />
      {props.unproven === true && <PasskeyRefused language={language} />}
      <PageHead
        title={asked.title}
        lead={asked.asks(proposal.by.name, dateAndTime(proposal.expires, language))}
      />
      <Facts {...props} />
      {usesProposersMailbox(proposal) && (
        <Notice kind="warning" title={words.proposersMailbox.title}>
          <p>{words.proposersMailbox.then}</p>
        </Notice>
      )}
      {props.rehearsal && (
        <RehearsedResults
          language={language}
          rehearsal={props.rehearsal}
          more={
            <p>
              <a href={`?after=${encodeURIComponent(props.rehearsal.next ?? "")}`}>
                {words.regulation.more}
              </a>
            </p>
          }
        />
      )}
      <form
        class="confirm"
        method="post"
        action={pathOf(frame)}
        {...(proof && askingForPasskey(language, "agreed"))}
      >
        <h2>{words.actTitle}</h2>
        <p>{unseated?.check ?? words.check}</p>
        <p>{asked.consequence}</p>
        <RadioGroup
          language={language}
          name="answer"
          label={words.choose}
          required
          errors={errors}
          options={[
            { value: "agreed", label: asked.agree },
            { value: "refused", label: words.refuse },
          ]}
        />
        {proof && <PasskeyFields language={language} proof={proof} />}
        <HiddenNonce frame={frame} />
        <div class="acts">
          <Button>{words.send}</Button>
        </div>
      </form>
    </Layout>
  );
};

const changeIn = ({ corrects, merges, regulates, removes, from, ends }: SeatProposal) => {
  if (ends !== undefined) return "ended";
  if (regulates) return "regulation";
  if (merges) return merges.undone ? "unmerger" : "merger";
  return corrects ? "record" : (removes ?? (from === undefined ? "added" : "holder"));
};

const usesProposersMailbox = ({ by, to }: SeatProposal): boolean =>
  to.personId !== by.personId && mailboxOf(to.email) === mailboxOf(by.email);

/** A seat never ends retroactively: the earliest last day is the day before the approval. */
const effectiveLastDay = (ends: LocalDate, { proposal, state, today }: Props): LocalDate => {
  if (state !== "waiting" && state !== "agreed") return ends;
  const earliest = dayBefore(proposal.answer ? dayOf(proposal.answer.at) : today);
  return ends < earliest ? earliest : ends;
};

const Facts = (props: Props) => {
  const { frame, proposal, organisation, fromName } = props;
  const { language } = frame;
  const words = agreeWords[language];
  const { roleNames, signing } = registryWords[language];
  const { seat, to, reason, by, corrects } = proposal;
  const before = corrects ? `${corrects.name}, ${corrects.email}` : fromName;
  const { from: fromLabel, to: toLabel } = corrects ? words.record : words;
  const signsAs = decisionForms.find((form) => form === proposal.signsAs);
  const why = [
    { label: words.reason, value: reason },
    { label: words.by, value: by.name },
  ];
  if (proposal.regulates) {
    const more = [{ label: words.by, value: by.name }];
    return <RegulationFacts language={language} regulation={proposal.regulates} more={more} />;
  }
  if (proposal.merges) {
    const { heir, before: merged } = proposal.merges;
    const { merger } = words;
    return (
      <SummaryList
        rows={[
          { label: merger.before, value: merged.join("\n") },
          { label: merger.after, value: `${heir.name}, ${heir.province}` },
          { label: merger.since, value: longDate(heir.from, language) },
          ...why,
        ]}
      />
    );
  }
  return (
    <SummaryList
      rows={[
        { label: words.role, value: roleNames[seat.role] },
        { label: words.organisation, value: organisation },
        ...(before === undefined ? [] : [{ label: fromLabel, value: before }]),
        proposal.ends === undefined
          ? { label: toLabel, value: `${to.name}, ${to.email}` }
          : {
              label: words.ended.until,
              value: longDate(effectiveLastDay(proposal.ends, props), language),
            },
        ...(signsAs === undefined ? [] : [{ label: words.signsAs, value: signing[signsAs].label }]),
        ...why,
      ]}
    />
  );
};
