import { field } from "#functions/platform/forms/field.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { mailboxMessages } from "./pass-mailbox.messages.ts";

/**
 * The box that passes a leaver's mailbox to her successor, asked only once the leaver is known. It must be named
 * `consent`, so that no saved draft ticks it. It posts the leaver's id, so that a tick counts for no other address.
 */
export function mailboxField(language: Language, leaver: Person | undefined) {
  const { label, hint, unticked } = mailboxMessages[language];
  const { id = "", name = "" } = leaver ?? {};
  return field.when(
    leaver !== undefined,
    field.consent({ label: label(name), hint: hint(name), error: unticked(name), value: id }),
  );
}

export const isMailboxTicked = (posted: URLSearchParams, leaver: Person): boolean =>
  posted.get("consent") === leaver.id;
