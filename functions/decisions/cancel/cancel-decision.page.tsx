import type { Decision } from "../../../schemas/decision.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { decisionLabel } from "../decision-names.rules.ts";
import { decisionDetailMessages } from "../follow/decision.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly decision: Decision;
  readonly reason: string;
  readonly isReasonInvalid: boolean;
};

/**
 * Renders the form for cancelling a draft decision, or a notice that it has already been signed.
 */
export const CancelDecisionPage = ({ pageContext, decision, reason, isReasonInvalid }: Props) => {
  const { language } = pageContext;
  const messages = decisionDetailMessages[language];
  const decisionPath = `/decisions/${decision.id}`;
  const over = decisionLabel(decision, language);
  if (decision.state !== "waiting") {
    return (
      <Layout pageContext={pageContext} title={messages.tooLateTitle}>
        <PageHead title={messages.tooLateTitle} caption={over} lead={messages.tooLate} />
        <ButtonLink href={decisionPath}>{messages.keep}</ButtonLink>
      </Layout>
    );
  }
  const errors = isReasonInvalid ? [{ field: "reason", message: messages.cancelReasonWrong }] : [];
  return (
    <Layout pageContext={pageContext} title={messages.cancelTitle}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={messages.cancelTitle} caption={over} lead={messages.cancelLead} />
      <ConfirmStep
        pageContext={pageContext}
        action={`${decisionPath}/cancel`}
        submitLabel={messages.cancel}
        kind="danger"
        back={{ href: decisionPath, label: messages.keep }}
      >
        <TextArea
          language={language}
          errors={errors}
          name="reason"
          label={messages.cancelReason}
          hint={messages.cancelReasonHint}
          value={reason}
          rows={3}
        />
      </ConfirmStep>
    </Layout>
  );
};
