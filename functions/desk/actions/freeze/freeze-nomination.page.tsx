import { FreezeFacts } from "#functions/nominations/dossier/view/freeze-facts.page.tsx";
import { activeFreeze } from "#functions/nominations/eligibility/freeze.rules.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import type { freezeForm } from "./freeze-form.rules.ts";
import { freezeFormMessages } from "./freeze.messages.ts";

type Props = {
  readonly nomination: Nomination;
  /** Name of the person who froze the nomination, if it is frozen. */
  readonly markedBy: string;
  readonly form: StateOf<typeof freezeForm>;
  /** A submission that was not applied, because the nomination changed after the form was shown. */
  readonly stale?: StateOf<typeof freezeForm>;
};

/**
 * Renders the form that freezes a nomination or lifts its freeze. After a stale submission it also shows the current
 * state.
 */
export function FreezeNominationPage(props: Props) {
  const { state } = props.nomination;
  if (state === "closed" || state === "draft") return <NotUnderWayPage {...props} state={state} />;
  return <FreezeFormPage {...props} />;
}

function NotUnderWayPage({ nomination, stale, state }: Props & { readonly state: "closed" | "draft" }) {
  const messages = freezeFormMessages[usePageContext().language];
  const { title, next } = messages.stale[state];
  return (
    <Layout title={title}>
      <PageHead title={title} caption={labelNominee(nomination.nominee)} lead={next} />
      {stale && <UnsavedInput form={stale} />}
      <ButtonLink href={routes.nomination(nomination.id)}>{messages.back}</ButtonLink>
    </Layout>
  );
}

function FreezeFormPage({ nomination, markedBy, form, stale }: Props) {
  const pageContext = usePageContext();
  const messages = freezeFormMessages[pageContext.language];
  const frozen = activeFreeze(nomination);
  const act = frozen ? "lift" : "freeze";
  const { title, lead } = messages.pages[act];
  const staleNotice = messages.stale[frozen ? "frozen" : "free"];

  return (
    <Layout title={title}>
      <FormProblems form={form} />
      {stale && (
        <Notice kind="warning" title={staleNotice.title}>
          <p>{staleNotice.next}</p>
        </Notice>
      )}
      {stale && <UnsavedInput form={stale} />}
      <PageHead title={title} caption={labelNominee(nomination.nominee)} lead={lead} />
      {frozen && <FreezeFacts frozen={frozen} by={markedBy} />}
      <ConfirmStep
        action={pagePathname(pageContext)}
        submitLabel={messages.pages[act].act}
        values={{ act, shown: String(nomination.eventCount) }}
        back={{ href: routes.nomination(nomination.id), label: messages.back }}
      >
        <FormFields form={form} />
        <p>{messages.secret}</p>
        <p>{messages.pages[act].then}</p>
      </ConfirmStep>
    </Layout>
  );
}
