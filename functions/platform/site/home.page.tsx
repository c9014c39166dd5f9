import { routes } from "#schemas/routes/routes.ts";
import { Button, ButtonLink } from "../components/forms/button.tsx";
import { TextField } from "../components/forms/field.tsx";
import { SignInForm } from "../components/forms/sign-in-form.tsx";
import { Contact } from "../components/help-line.tsx";
import { Layout, PageHead } from "../components/layout.tsx";
import { Notice } from "../components/notice.tsx";
import { usePageContext } from "../components/use-page-context.ts";
import { homeMessages } from "./home.messages.ts";

/** The home page: sign in, verify a decision or view nominees. A signed-in viewer sees it only if they hold no seat. */
export function HomePage() {
  const pageContext = usePageContext();
  const { language, viewer, ownAlliance } = pageContext;
  const messages = homeMessages[language];
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} lead={ownAlliance ? messages.ownLead(ownAlliance.name) : messages.lead} />
      {viewer ? (
        <Notice kind="warning" title={messages.noSeat(viewer.person.name)}>
          <p>
            <Contact national={messages.noSeatNext} />
          </p>
        </Notice>
      ) : (
        <section aria-labelledby="sign-in">
          <h2 id="sign-in">{messages.signInTitle}</h2>
          <SignInForm returnTo={routes.home()} />
          <p class="hint">{messages.byLink}</p>
        </section>
      )}
      {!ownAlliance && <PublicSections />}
    </Layout>
  );
}

/** A province's papers are signed outside this system, and its nominees are not published. */
function PublicSections() {
  const messages = homeMessages[usePageContext().language];
  return (
    <>
      <section aria-labelledby="verify">
        <h2 id="verify">{messages.verifyTitle}</h2>
        <p>{messages.verifyLead}</p>
        <form method="get" action={routes.verify()}>
          <TextField name="number" label={messages.number} hint={messages.numberHint} width="short" />
          <TextField name="year" label={messages.year} width="short" inputmode="numeric" maxlength={4} />
          <Button kind="secondary">{messages.verify}</Button>
        </form>
      </section>
      <section aria-labelledby="nominees">
        <h2 id="nominees">{messages.nomineesTitle}</h2>
        <p>{messages.nomineesLead}</p>
        <ButtonLink href={routes.nominees()} kind="secondary">
          {messages.nominees}
        </ButtonLink>
      </section>
    </>
  );
}
