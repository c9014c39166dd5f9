import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { codeForm } from "./code-form.rules.ts";
import { verifyEmailMessages } from "./verify-email.messages.ts";

type Props = {
  /** Path of the original form, and the path that the code is posted to. */
  readonly paths: { readonly form: string; readonly code: string };
  /** The original form's input; empty if the user arrived by the emailed link. */
  readonly formInput: Readonly<Record<string, string>>;
  readonly code?: string;
  readonly refused?: "code" | "codesTooOften";
};

/** Renders the form for an email verification code, carrying the original form's input along. */
export function VerifyEmailPage({ paths, formInput, code = "", refused }: Props) {
  const { language } = usePageContext();
  const messages = verifyEmailMessages[language];
  const form = codeForm(language, messages, code, refused && messages.errors[refused]);
  const { email = "" } = formInput;
  const lead = email === "" ? messages.linkLead : messages.codeLead(email);
  return (
    <Layout title={messages.codeTitle}>
      <FormProblems form={form} />
      <PageHead title={messages.codeTitle} lead={lead} />
      <form method="post" action={paths.code} data-draft-of={paths.form}>
        <PreservedInput formInput={formInput} />
        <FormFields form={form} />
        <Button>{messages.send}</Button>
      </form>
      <section aria-labelledby="no-mail">
        <h2 id="no-mail">{messages.missingTitle}</h2>
        {email === "" ? (
          <p class="action">
            <a href={paths.form}>{messages.startAgain}</a>
          </p>
        ) : (
          <form method="post" action={paths.form}>
            <p>{messages.missing}</p>
            <PreservedInput formInput={formInput} />
            <div class="acts">
              <Button kind="secondary">{messages.another}</Button>
              <Button kind="secondary" name="change" value="yes">
                {messages.change}
              </Button>
            </div>
          </form>
        )}
      </section>
    </Layout>
  );
}

const PreservedInput = ({ formInput }: Pick<Props, "formInput">) => (
  <>
    {Object.entries(formInput).map(([name, value]) => (
      <input type="hidden" name={name} value={value} />
    ))}
  </>
);
