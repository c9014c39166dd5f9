import { messages, buildRoleMail } from "#functions/auth/role-email.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";

/** Builds the email that tells a person that passkeys were removed. `occasion` makes the email's id unique. */
export function passkeysRemovedMail(to: Person, name: string, occasion: string): Mail {
  const { subject, intro } = messages.passkeys.removed;
  return buildRoleMail("passkeys-changed", `passkeys-removed-${occasion}`, to, subject, [
    paragraph(intro(name)),
    paragraph(messages.outgoing.ifUnexpected),
  ]);
}

/** Builds the email that tells a person that a passkey was added, and how to have it removed if they did not add it. */
export function passkeyAddedMail(to: Person, name: string, occasion: string, publicUrl: string): Mail {
  const { subject, intro, ifUnexpected, contest } = messages.passkeys.added;
  return buildRoleMail("passkeys-changed", `passkeys-added-${occasion}`, to, subject, [
    paragraph(intro(name)),
    paragraph(ifUnexpected),
    { kind: "button", label: contest, url: `${publicUrl}${routes.passkeys()}` },
  ]);
}

/**
 * Builds the email that tells an administrator or other watcher about a person's first passkey, which an attacker could
 * have added to lock that person out.
 */
export function firstPasskeyMail(owner: Person, to: Person, occasion: string): Mail {
  const { subject, intro } = messages.passkeys.first;
  return buildRoleMail("passkeys-changed", `passkeys-first-${occasion}`, to, subject(owner.name), [
    paragraph(intro(owner.name)),
  ]);
}
