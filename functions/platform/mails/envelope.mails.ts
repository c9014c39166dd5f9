import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { type MailBlock, paragraph, renderMailBody } from "./mail-body.ts";

type MailContent = Pick<Mail, "id" | "kind" | "subject"> & {
  /** What follows the greeting. */
  readonly blocks: readonly MailBlock[];
  readonly about?: Mail["about"];
};

const maxIdLength = 120;
export const maxSubjectLength = 200;

/** Addresses and greets a person. The id is the idempotency key, so it must name the event and the recipient. */
export function buildMail(
  to: Pick<Person, "email" | "id" | "name">,
  { id, kind, subject, blocks, about = [] }: MailContent,
): Mail {
  return {
    id: toMailId(id),
    kind,
    to: { personId: to.id, name: to.name, email: to.email },
    subject: subject.slice(0, maxSubjectLength),
    ...renderMailBody([greet(to), ...blocks]),
    about,
  };
}

/** Cuts an id as `buildMail` does, for a caller that asks whether the email was sent. */
export const toMailId = (id: string): string => id.slice(0, maxIdLength);

export const greet = ({ name }: Pick<Person, "name">): MailBlock => paragraph(`Kính gửi ông/bà ${name},`);
