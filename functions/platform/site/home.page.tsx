import { Button, ButtonLink } from "../components/button.tsx";
import { TextField } from "../components/field.tsx";
import { HelpLine } from "../components/help-line.tsx";
import { Layout, PageHead } from "../components/layout.tsx";
import { Notice } from "../components/notice.tsx";
import { SignInForm } from "../components/sign-in-form.tsx";
import type { Frame } from "../pure/page-context.ts";
import { homeWords } from "./home.messages.ts";

/** The first page: sign in, or check a decision. A viewer who gets here holds no seat today. */
export const HomePage = ({ frame }: { readonly frame: Frame }) => {
  const { language, viewer } = frame;
  const words = homeWords[language];
  return (
    <Layout frame={frame} title={words.title}>
      <PageHead title={words.title} lead={words.lead} />
      {viewer ? (
        <Notice kind="warning" title={words.noSeat(viewer.person.name)}>
          <p>
            {words.noSeatNext} <HelpLine language={language} line={frame.helpLine} />
          </p>
        </Notice>
      ) : (
        <section aria-labelledby="sign-in">
          <h2 id="sign-in">{words.signInTitle}</h2>
          <SignInForm frame={frame} returnTo="/" />
          <p class="hint">{words.byLink}</p>
        </section>
      )}
      <section aria-labelledby="verify">
        <h2 id="verify">{words.verifyTitle}</h2>
        <p>{words.verifyLead}</p>
        <form method="get" action="/verify">
          <TextField
            language={language}
            name="number"
            label={words.number}
            hint={words.numberHint}
            width="short"
            inputmode="numeric"
          />
          <TextField
            language={language}
            name="year"
            label={words.year}
            width="short"
            inputmode="numeric"
            maxlength={4}
          />
          <Button kind="secondary">{words.verify}</Button>
        </form>
      </section>
      <section aria-labelledby="nominees">
        <h2 id="nominees">{words.nomineesTitle}</h2>
        <p>{words.nomineesLead}</p>
        <ButtonLink href="/nominees" kind="secondary">
          {words.nominees}
        </ButtonLink>
      </section>
    </Layout>
  );
};
