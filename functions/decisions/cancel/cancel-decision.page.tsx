import type { Decision } from "../../../schemas/decision.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { ButtonLink } from "../../platform/components/forms/button.tsx";
import { ConfirmStep } from "../../platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { UnsavedInput } from "../../platform/components/forms/unsaved-input.tsx";
import { FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { decisionCaption } from "../document/decision-names.rules.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";
import type { cancelDecisionForm } from "./cancel-form.rules.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly decision: Decision;
  readonly form: StateOf<typeof cancelDecisionForm>;
};

/**
 * Renders the form for cancelling a draft decision, or a notice that it has already been signed.
 */
export const CancelDecisionPage = ({ pageContext, decision, form }: Props) => {
  const { language } = pageContext;
  const messages = decisionDetailMessages[language];
  const decisionPath = routes.decision(decision.id);
  const over = decisionCaption(decision, language);
  if (decision.state !== "waiting") {
    return (
      <Layout pageContext={pageContext} title={messages.tooLateTitle}>
        <PageHead title={messages.tooLateTitle} caption={over} lead={messages.tooLate} />
        <UnsavedInput form={form} />
        <ButtonLink href={decisionPath}>{messages.keep}</ButtonLink>
      </Layout>
    );
  }
  return (
    <Layout pageContext={pageContext} title={messages.cancelTitle}>
      <FormProblems form={form} />
      <PageHead title={messages.cancelTitle} caption={over} lead={messages.cancelLead} />
      <ConfirmStep
        action={`${decisionPath}/cancel`}
        submitLabel={messages.cancel}
        kind="danger"
        back={{ href: decisionPath, label: messages.keep }}
      >
        <FormFields form={form} />
      </ConfirmStep>
    </Layout>
  );
};
