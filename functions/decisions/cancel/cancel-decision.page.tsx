import type { Decision } from "../../../schemas/decision.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { nameOfDecision } from "../decision-names.rules.ts";
import { oneDecisionWords } from "../follow/decision.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly decision: Decision;
  readonly reason: string;
  readonly wrong: boolean;
};

/** What cancelling a draft means, its reason, then the act; or that the chairman was faster. */
export const CancelDecisionPage = ({ frame, decision, reason, wrong }: Props) => {
  const { language } = frame;
  const words = oneDecisionWords[language];
  const here = `/decisions/${decision.id}`;
  const over = nameOfDecision(decision, language);
  if (decision.state !== "waiting") {
    return (
      <Layout frame={frame} title={words.tooLateTitle}>
        <PageHead title={words.tooLateTitle} over={over} lead={words.tooLate} />
        <ButtonLink href={here}>{words.keep}</ButtonLink>
      </Layout>
    );
  }
  const errors = wrong ? [{ field: "reason", message: words.cancelReasonWrong }] : [];
  return (
    <Layout frame={frame} title={words.cancelTitle}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.cancelTitle} over={over} lead={words.cancelLead} />
      <ConfirmStep
        frame={frame}
        action={`${here}/cancel`}
        act={words.cancel}
        kind="danger"
        back={{ href: here, label: words.keep }}
      >
        <TextArea
          language={language}
          errors={errors}
          name="reason"
          label={words.cancelReason}
          hint={words.cancelReasonHint}
          value={reason}
          rows={3}
        />
      </ConfirmStep>
    </Layout>
  );
};
