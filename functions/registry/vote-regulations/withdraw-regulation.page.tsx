import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { approvalMessages } from "../second-approval/agree.messages.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { RegulationDetails } from "./rule-simulation.page.tsx";

type Props = {
  readonly regulation: VoteRegulation;
  /** The proposal that adopted the regulation, or that still awaits approval. */
  readonly proposal: Proposal;
  readonly inForce: boolean;
  readonly form: FormState;
  /** Titles of the sessions whose members were invited to vote under it. */
  readonly blockingSessions?: readonly string[];
};

/** Renders a manually entered regulation, with the form to withdraw it if it is not yet in force. */
export function WithdrawRegulationPage(props: Props) {
  const pageContext = usePageContext();
  const { regulation, proposal, inForce, form, blockingSessions = [] } = props;
  const { language } = pageContext;
  const regulationText = regulationMessages[language];
  const messages = regulationText.withdraw;
  const { by, agreedBy } = approvalMessages[language];
  return (
    <Layout title={regulation.number}>
      <FormProblems form={form} />
      {blockingSessions.length > 0 && (
        <Notice kind="problem" title={messages.alreadyInvited(blockingSessions.join("; "))}>
          <p>{messages.alreadyInvitedNext}</p>
        </Notice>
      )}
      <PageHead title={regulation.number} lead={proposal.answer ? messages.agreed : messages.waiting} />
      <RegulationDetails
        regulation={regulation}
        more={[
          { label: by, value: proposal.by.name },
          ...(proposal.answer ? [{ label: agreedBy, value: proposal.answer.by.name }] : []),
        ]}
      />
      {inForce ? (
        <Notice kind="info" title={messages.inForce}>
          <p>{messages.inForceNext}</p>
          <p class="action">
            <a href={routes.newRegulation()}>{regulationText.title}</a>
          </p>
        </Notice>
      ) : (
        <ConfirmStep
          action={pagePathname(pageContext)}
          submitLabel={messages.act}
          kind="danger"
          back={{ href: routes.registrySection("regulations"), label: regulationText.back }}
        >
          <h2>{messages.title}</h2>
          <p>{messages.then}</p>
          <FormFields form={form} />
        </ConfirmStep>
      )}
    </Layout>
  );
}
