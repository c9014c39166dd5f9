import type { Language } from "../../../schemas/primitives.ts";
import { passkeyWords } from "../messages/passkey.messages.ts";
import { Notice } from "./notice.tsx";

/** What a passkey is asked to answer, and which of somebody's passkeys may. */
export type AskedProof = { readonly challenge: string; readonly allow: readonly string[] };

/**
 * What makes a form ask for a passkey before it is sent. `on` is the value of the one button or choice
 * that needs it; empty for every submission.
 */
export const askingForPasskey = (language: Language, on = "") => ({
  "data-passkey": on,
  "data-failed": passkeyWords[language].failed,
});

type Props = { readonly language: Language; readonly proof: AskedProof };

/** Where the answer of a passkey goes, with what is said before the button. */
export const PasskeyFields = ({ language, proof }: Props) => {
  const words = passkeyWords[language];
  return (
    <>
      <input
        type="hidden"
        name="proof"
        data-challenge={proof.challenge}
        data-allow={proof.allow.join(" ")}
      />
      <p>
        {words.asked} <a href="/passkeys">{words.lost}</a>
      </p>
      <noscript>
        <p>{words.noScript}</p>
      </noscript>
      <p role="alert" data-failed></p>
    </>
  );
};

/** That something was not recorded, because the passkey was missing or another one. */
export const PasskeyRefused = ({ language }: { readonly language: Language }) => (
  <Notice kind="problem" title={passkeyWords[language].refusedTitle}>
    <p>{passkeyWords[language].refused}</p>
  </Notice>
);
