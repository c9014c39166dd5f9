import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { submitMessages } from "./submit.messages.ts";

/** A nominated person has no account and gets no email, so only the unit can tell them. */
export function InformNominee() {
  const messages = submitMessages[usePageContext().language].inform;
  return (
    <p>
      {messages.before} <a href={routes.privacy()}>{messages.link}</a>. {messages.identityCards}
    </p>
  );
}
