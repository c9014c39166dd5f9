import { Button } from "../platform/components/button.tsx";
import { ErrorSummary, TextField } from "../platform/components/field.tsx";
import { Layout, PageHead } from "../platform/components/layout.tsx";
import type { Frame } from "../platform/pure/page-context.ts";
import { proofWords } from "./proof.messages.ts";

type Props = {
  readonly frame: Frame;
  /** Where the form stands, and where the code is sent. */
  readonly at: { readonly form: string; readonly code: string };
  /** What was filled in; all empty for whoever comes by the link in the mail. */
  readonly typed: Readonly<Record<string, string>> & { readonly email: string };
  readonly code?: string;
  readonly refused?: "code" | "codesTooOften";
};

/** Takes the code that proves an address, and with it what was filled in. */
export const ProofPage = ({ frame, at, typed, code = "", refused }: Props) => {
  const { language } = frame;
  const words = proofWords[language];
  const errors = refused ? [{ field: "code", message: words.errors[refused] }] : [];
  const lead = typed.email === "" ? words.linkLead : words.codeLead(typed.email);
  return (
    <Layout frame={frame} title={words.codeTitle}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.codeTitle} lead={lead} />
      <form method="post" action={at.code}>
        <Kept typed={typed} />
        <TextField
          language={language}
          errors={errors}
          name="code"
          label={words.code}
          hint={words.codeHint}
          value={code}
          inputmode="numeric"
          autocomplete="one-time-code"
          width="medium"
        />
        <Button>{words.send}</Button>
      </form>
      <section aria-labelledby="no-mail">
        <h2 id="no-mail">{words.missingTitle}</h2>
        {typed.email === "" ? (
          <p>
            <a href={at.form}>{words.startAgain}</a>
          </p>
        ) : (
          <form method="post" action={at.form}>
            <p>{words.missing}</p>
            <Kept typed={typed} />
            <div class="acts">
              <Button kind="secondary">{words.another}</Button>
              <Button kind="secondary" name="change" value="yes">
                {words.change}
              </Button>
            </div>
          </form>
        )}
      </section>
    </Layout>
  );
};

/** What a form has to bring back so that nobody types it twice. */
const Kept = ({ typed }: Pick<Props, "typed">) => (
  <>
    {Object.entries(typed).map(([name, value]) => (
      <input type="hidden" name={name} value={value} />
    ))}
  </>
);
