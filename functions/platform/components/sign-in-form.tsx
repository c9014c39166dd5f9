import type { PageContext } from "../pure/page-context.ts";
import { homeMessages } from "../site/home.messages.ts";
import { Button } from "./button.tsx";
import { type FieldError, TextField } from "./field.tsx";

type Props = {
  readonly pageContext: PageContext;
  /** The path to redirect to after signing in. */
  readonly returnTo: string;
  readonly formInput?: string | undefined;
  readonly errors?: readonly FieldError[];
};

/**
 * The form that requests a sign-in code by email, followed by links to the other ways to sign in.
 */
export const SignInForm = ({ pageContext, returnTo, formInput, errors }: Props) => {
  const { language, demoPeople = "" } = pageContext;
  const messages = homeMessages[language];
  const query = `?${new URLSearchParams({ to: returnTo }).toString()}`;
  return (
    <>
      <form method="post" action="/sign-in">
        <input type="hidden" name="to" value={returnTo} />
        <TextField
          language={language}
          name="email"
          label={messages.address}
          hint={messages.addressHint}
          type="email"
          autocomplete="email"
          value={formInput}
          errors={errors}
        />
        <Button>{messages.requestCode}</Button>
      </form>
      <p>
        <a href={`/sign-in/passkey${returnTo === "/" ? "" : query}`}>{messages.byPasskey}</a>
      </p>
      <p>
        <a href="/join">{messages.join}</a>
      </p>
      {demoPeople !== "" && (
        <p>
          <a href={demoPeople}>{messages.choosePerson}</a>
        </p>
      )}
    </>
  );
};
