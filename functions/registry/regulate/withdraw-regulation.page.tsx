import type { SeatProposal } from "../../../schemas/seat-change.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { agreeWords } from "../agree/agree.messages.ts";
import { RegulationFacts } from "../rehearsal.page.tsx";
import { regulateWords } from "./regulate.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly regulation: VoteRegulation;
  /** By which it came to count, or waits. */
  readonly proposal: SeatProposal;
  readonly inForce: boolean;
  readonly reason: string;
  readonly mistaken?: boolean;
  /** Sessions whose members were invited to vote by it. */
  readonly called?: readonly string[];
};

/** A regulation that was entered by hand, and the way to withdraw it until it is in force. */
export const WithdrawRegulationPage = (props: Props) => {
  const { frame, regulation, proposal, inForce, reason, mistaken = false, called = [] } = props;
  const { language } = frame;
  const all = regulateWords[language];
  const words = all.withdraw;
  const shared = { language, errors: mistaken ? [{ field: "reason", message: words.wrong }] : [] };
  const { by, agreedBy } = agreeWords[language];
  return (
    <Layout frame={frame} title={regulation.number}>
      <ErrorSummary {...shared} />
      {called.length > 0 && (
        <Notice kind="problem" title={words.called(called.join("; "))}>
          <p>{words.calledNext}</p>
        </Notice>
      )}
      <PageHead title={regulation.number} lead={proposal.answer ? words.agreed : words.waiting} />
      <RegulationFacts
        language={language}
        regulation={regulation}
        more={[
          { label: by, value: proposal.by.name },
          ...(proposal.answer ? [{ label: agreedBy, value: proposal.answer.by.name }] : []),
        ]}
      />
      {inForce ? (
        <Notice kind="info" title={words.inForce}>
          <p>{words.inForceNext}</p>
          <p>
            <a href="/registry/regulations/new">{all.title}</a>
          </p>
        </Notice>
      ) : (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.act}
          kind="danger"
          back={{ href: "/registry#regulations", label: all.back }}
        >
          <h2>{words.title}</h2>
          <p>{words.then}</p>
          <TextField
            {...shared}
            name="reason"
            label={words.reason}
            hint={words.reasonHint}
            value={reason}
            maxlength={500}
          />
        </ConfirmStep>
      )}
    </Layout>
  );
};
