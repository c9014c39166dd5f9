import { ResendForm, TypedTexts } from "#functions/platform/components/forms/kept-input.tsx";
import { SignInForm } from "#functions/platform/components/forms/sign-in-form.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formMessages } from "#functions/platform/forms/form.messages.ts";
import { type KeptInput, listTypedTexts } from "#functions/platform/forms/kept-input.rules.ts";
import { problemMessages } from "#functions/platform/messages/problems.messages.ts";
import { routes } from "#schemas/routes/routes.ts";

type Props = { readonly kept: KeptInput };

/** Asks a person whose session ended, or is too old for this act, to sign in, and carries their submission along. */
export function SessionEndedPage({ kept }: Props) {
  const { language, oldSignInEmail } = usePageContext();
  const { title } =
    oldSignInEmail === undefined ? problemMessages[language].problems["signed-out"] : formMessages[language].oldSignIn;
  // A form without text is a button, whose path may have no page to return to.
  const returnTo = listTypedTexts(kept.fields).length > 0 ? kept.action : "/";
  return (
    <Layout title={title}>
      <PageHead title={title} lead={formMessages[language].sessionEnded} />
      <SignInForm returnTo={returnTo} kept={kept} />
      <TypedTexts form={kept.fields} />
    </Layout>
  );
}

/** Shows a signed-in person their unsent submission. Nothing is done until they send it again. */
export function ResendPage({ kept }: Props) {
  const { language, csrfToken } = usePageContext();
  const messages = formMessages[language];
  return (
    <Layout title={messages.resendTitle}>
      <PageHead title={messages.resendTitle} lead={messages.resendLead} />
      <TypedTexts form={kept.fields} />
      <ResendForm kept={kept} csrfToken={csrfToken} />
      <p class="action">
        <a href={routes.home()}>{messages.dontResend}</a>
      </p>
    </Layout>
  );
}
