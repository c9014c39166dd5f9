import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { type StateOf, defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { decisionCaption } from "../document/decision-names.rules.ts";
import { signingMessages } from "../external/signing.messages.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";

export function cancelDecisionForm(language: Language, isApproved = false) {
  const messages = decisionDetailMessages[language];
  return defineForm(language, {
    reason: field.prose({
      label: messages.cancelReason,
      hint: messages.cancelReasonHint,
      error: messages.cancelReasonWrong,
      minChars: 5,
      maxChars: 500,
      rows: 3,
    }),
    unsent: field.when(isApproved, field.consent({ label: signingMessages[language].notSentOut, value: "yes" })),
  });
}

type Props = {
  readonly decision: Decision;
  readonly form: StateOf<typeof cancelDecisionForm>;
};

export function TooLateToCancelPage({ decision, form }: Props) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const caption = decisionCaption(decision, language);
  return (
    <Layout title={messages.tooLateTitle}>
      <PageHead title={messages.tooLateTitle} caption={caption} lead={messages.tooLate} />
      <UnsavedInput form={form} />
      <ButtonLink href={routes.decision(decision.id)}>{messages.keep}</ButtonLink>
    </Layout>
  );
}

export function CancelDecisionPage({ decision, form }: Props) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const caption = decisionCaption(decision, language);
  return (
    <Layout title={messages.cancelTitle}>
      <FormProblems form={form} />
      <PageHead title={messages.cancelTitle} caption={caption} lead={messages.cancelLead} />
      <ConfirmStep
        action={routes.decisionCancel(decision.id)}
        submitLabel={messages.cancel}
        kind="danger"
        back={{ href: routes.decision(decision.id), label: messages.keep }}
      >
        <FormFields form={form} />
      </ConfirmStep>
    </Layout>
  );
}
