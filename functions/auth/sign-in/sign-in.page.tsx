import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { consentErrors, ConsentField } from "../../platform/components/consent.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { HelpLine } from "../../platform/components/help-line.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { askingForPasskey } from "../../platform/components/passkey-fields.tsx";
import { SignInForm } from "../../platform/components/sign-in-form.tsx";
import type { Consent } from "../../platform/pure/consent.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { homeWords } from "../../platform/site/home.messages.ts";
import { passkeyWords } from "../../platform/messages/passkey.messages.ts";
import { isLongSecret } from "./sign-in.rules.ts";
import { signInWords } from "./sign-in.messages.ts";

type Props = { readonly frame: Frame; readonly returnTo: string };

type AskProps = Props & {
  readonly typed?: string;
  readonly refused?: "address" | "notSent" | "tooOften";
};

/** Asks whom to mail a code. */
export const AskForCodePage = ({ frame, returnTo, typed, refused }: AskProps) => {
  const words = signInWords[frame.language];
  const errors = refused ? [{ field: "email", message: words.errors[refused] }] : [];
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={frame.language} errors={errors} />
      <PageHead title={words.title} />
      <SignInForm frame={frame} returnTo={returnTo} typed={typed} errors={errors} />
    </Layout>
  );
};

type CodeProps = Props & {
  /** The address that was typed; empty where nobody said it. */
  readonly email: string;
  /** Whether this browser has ever asked for a code. */
  readonly askedHere: boolean;
  readonly typed?: string;
  readonly consent?: Consent;
  readonly refused?: "code" | "elsewhere" | "tooOften";
};

/** Takes the code. The same page for everybody, whether or not a mail was sent. */
export const EnterCodePage = (props: CodeProps) => {
  const { frame, email, askedHere, typed = "", refused, consent = "asked" } = props;
  const { language } = frame;
  const words = signInWords[language];
  const byLink = isLongSecret(typed) && refused === undefined;
  if (refused === "elsewhere" || (!askedHere && !byLink && typed !== "" && !refused)) {
    return <ElsewherePage frame={frame} code={typed} />;
  }
  const message = refused === "tooOften" ? words.errors.codesTooOften : words.errors.code;
  const errors = refused ? [{ field: "code", message }] : consentErrors(consent, language);
  const lead = byLink ? words.linkLead : email === "" ? words.codeLead : words.sent(email);
  return (
    <Layout frame={frame} title={byLink ? words.title : words.codeTitle}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={byLink ? words.title : words.codeTitle} lead={lead} />
      <form method="post" action="/sign-in/code">
        <Kept {...props} />
        {byLink ? (
          <>
            <input type="hidden" name="code" value={typed} />
            <ConsentField language={language} label={words.consent} consent={consent} />
          </>
        ) : (
          <TextField
            language={language}
            name="code"
            label={words.code}
            hint={words.codeHint}
            value={isLongSecret(typed) ? "" : typed}
            errors={errors}
            inputmode="numeric"
            autocomplete="one-time-code"
            width="medium"
          />
        )}
        <Button>{words.comeIn}</Button>
      </form>
      {!byLink && <NoMail {...props} />}
    </Layout>
  );
};

/** What a form has to bring back so that the next page knows it too. */
const Kept = ({ email, returnTo }: CodeProps) => (
  <>
    <input type="hidden" name="email" value={email} />
    <input type="hidden" name="to" value={returnTo} />
  </>
);

const NoMail = (props: CodeProps) => {
  const { frame, email } = props;
  const words = signInWords[frame.language];
  return (
    <section aria-labelledby="no-mail">
      <h2 id="no-mail">{words.missingTitle}</h2>
      <p>
        {words.missing} <HelpLine language={frame.language} line={frame.helpLine} />
      </p>
      {email !== "" && (
        <form method="post" action="/sign-in">
          <Kept {...props} />
          <Button kind="secondary">{words.another}</Button>
        </form>
      )}
      <p>
        <a href="/sign-in">{email === "" ? words.another : words.otherAddress}</a>
      </p>
      <p>
        <a href="/join">{homeWords[frame.language].join}</a>
      </p>
    </section>
  );
};

const ElsewherePage = ({ frame, code }: { readonly frame: Frame; readonly code: string }) => {
  const words = signInWords[frame.language];
  return (
    <Layout frame={frame} title={words.elsewhereTitle}>
      <PageHead title={words.elsewhereTitle} lead={words.elsewhere(code)} />
      <ButtonLink href="/sign-in" kind="secondary">
        {words.here}
      </ButtonLink>
    </Layout>
  );
};

type PasskeyProps = Props & { readonly challenge: string; readonly refused: boolean };

/** Asks for a passkey, which says itself whose it is. */
export const UsePasskeyPage = ({ frame, returnTo, challenge, refused }: PasskeyProps) => {
  const { language } = frame;
  const words = signInWords[language];
  return (
    <Layout frame={frame} title={words.passkeyTitle} script="passkey">
      {refused && (
        <Notice kind="problem" title={words.passkeyRefused}>
          <p>{words.passkeyRefusedNext}</p>
        </Notice>
      )}
      <PageHead title={words.passkeyTitle} lead={words.passkeyLead} />
      <form method="post" action="/sign-in/passkey" {...askingForPasskey(language)}>
        <input type="hidden" name="to" value={returnTo} />
        <input type="hidden" name="challenge" value={challenge} />
        <input type="hidden" name="proof" data-challenge={challenge} data-allow="" />
        <noscript>
          <p>{passkeyWords[language].noScript}</p>
        </noscript>
        <p role="alert" data-failed></p>
        <Button>{words.comeIn}</Button>
      </form>
      <p>
        <a href={`/sign-in?${new URLSearchParams({ to: returnTo }).toString()}`}>{words.byMail}</a>
      </p>
    </Layout>
  );
};
