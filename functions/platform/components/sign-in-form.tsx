import type { Frame } from "../pure/page-context.ts";
import { homeWords } from "../site/home.messages.ts";
import { Button } from "./button.tsx";
import { type FieldError, TextField } from "./field.tsx";

type Props = {
  readonly frame: Frame;
  /** Where to go afterwards. */
  readonly returnTo: string;
  readonly typed?: string | undefined;
  readonly errors?: readonly FieldError[];
};

/** Asks for a code by mail; below it the other ways in. */
export const SignInForm = ({ frame, returnTo, typed, errors }: Props) => {
  const { language, demoPeople = "" } = frame;
  const words = homeWords[language];
  const to = `?${new URLSearchParams({ to: returnTo }).toString()}`;
  return (
    <>
      <form method="post" action="/sign-in">
        <input type="hidden" name="to" value={returnTo} />
        <TextField
          language={language}
          name="email"
          label={words.address}
          hint={words.addressHint}
          type="email"
          autocomplete="email"
          value={typed}
          errors={errors}
        />
        <Button>{words.askForCode}</Button>
      </form>
      <p>
        <a href={`/sign-in/passkey${returnTo === "/" ? "" : to}`}>{words.byPasskey}</a>
      </p>
      <p>
        <a href="/join">{words.join}</a>
      </p>
      {demoPeople !== "" && (
        <p>
          <a href={demoPeople}>{words.choosePerson}</a>
        </p>
      )}
    </>
  );
};
