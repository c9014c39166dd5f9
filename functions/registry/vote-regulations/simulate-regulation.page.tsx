import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { carryAllInput, type FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { NoApproverNotice, type NoApproverProps } from "./regulation.page.tsx";
import { RegulationDetails, SimulationResults } from "./rule-simulation.page.tsx";
import type { RuleSimulation } from "./rule-simulation.rules.ts";

type Props = NoApproverProps & {
  readonly regulation: VoteRegulation;
  readonly simulation: RuleSimulation;
  readonly form: FormState;
  /** Identifies this rendering of the form, so that resubmitting it creates no second proposal. */
  readonly formVersion: string;
};

/** Renders how a regulation would have changed past results, with the form that proposes it. */
export function SimulateRegulationPage(props: Props) {
  const pageContext = usePageContext();
  const { regulation, simulation, form, otherProposers } = props;
  const { language } = pageContext;
  const messages = regulationMessages[language];
  return (
    <Layout title={messages.simulation.title}>
      <NoApproverNotice otherProposers={otherProposers} />
      <PageHead title={messages.simulation.title} lead={messages.simulation.lead} />
      <SimulationResults
        simulation={simulation}
        more={
          <ConfirmStep
            action={pagePathname(pageContext)}
            submitLabel={messages.simulation.more}
            kind="secondary"
            values={{ ...carryAllInput(form), after: simulation.next ?? "" }}
          />
        }
      />
      <h2>{messages.simulation.proposalHeading}</h2>
      <RegulationDetails regulation={regulation} />
      <ConfirmStep
        action={pagePathname(pageContext)}
        submitLabel={messages.propose}
        preview={{ step: "propose", edit: messages.edit }}
        values={{ ...carryAllInput(form), shown: props.formVersion }}
      >
        <p>{messages.approvalNote}</p>
      </ConfirmStep>
    </Layout>
  );
}
