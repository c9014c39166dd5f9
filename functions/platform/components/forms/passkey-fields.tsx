import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { passkeyMessages } from "../../messages/passkey.messages.ts";
import { Notice } from "../notice.tsx";
import { usePageContext } from "../use-page-context.ts";

/** A WebAuthn request: the challenge to sign and the ids of the credentials that may sign it. */
export type PasskeyRequest = { readonly challenge: string; readonly allow: readonly string[] };

/**
 * Returns the attributes that make a form request a passkey before it submits. `on` is the value of the one button or
 * option that needs it, or empty for every submission.
 */
export const passkeyFormAttributes = (language: Language, on = "") => ({
  "data-passkey": on,
  "data-failed": passkeyMessages[language].failed,
  "data-other-browser": passkeyMessages[language].otherBrowser,
  "data-link-label": passkeyMessages[language].linkLabel,
  "data-copy": passkeyMessages[language].copy,
  "data-copied": passkeyMessages[language].copied,
});

type Props = { readonly proof: PasskeyRequest };

/** The hidden field that receives the passkey assertion, with the explanation shown above the submit button. */
export function PasskeyFields({ proof }: Props) {
  const { language } = usePageContext();
  const messages = passkeyMessages[language];
  return (
    <>
      <input type="hidden" name="proof" data-challenge={proof.challenge} data-allow={proof.allow.join(" ")} />
      <p>
        {messages.prompt} <a href={routes.passkeys()}>{messages.lost}</a>
      </p>
      <noscript>
        <p>{messages.noScript}</p>
      </noscript>
      <p role="alert" data-failed></p>
    </>
  );
}

/** A notice that an action was not recorded because the passkey was missing or wrong. */
export function PasskeyRejectedNotice() {
  const { language } = usePageContext();
  return (
    <Notice kind="problem" title={passkeyMessages[language].refusedTitle}>
      <p>{passkeyMessages[language].refused}</p>
    </Notice>
  );
}
