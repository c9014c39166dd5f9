import { messages, buildRoleMail } from "#functions/auth/role-email.mails.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { formatDateTime, formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";
import { standInRow } from "./stand-in/stand-in.rules.ts";

const roleName = ({ role }: Seat) => registryMessages.vi.roleNames[role];

const seatRows = (seat: Seat, organisation: string) => [
  { label: messages.role, value: roleName(seat) },
  { label: messages.organisation, value: organisation },
];

export type ProposalMailContext = {
  readonly proposal: Proposal;
  readonly organisation: string;
  /** Name of the current holder, if the seat is being handed over. */
  readonly fromName?: string | undefined;
};

function proposalRows({ proposal, organisation, fromName }: ProposalMailContext): MailBlock {
  const { corrects, to } = proposal;
  const before = corrects ? `${corrects.name}, ${corrects.email}` : fromName;
  const labels = corrects ? messages.record : messages;
  return {
    kind: "facts",
    rows: [
      ...seatRows(proposal.seat, organisation),
      ...(before === undefined ? [] : [{ label: labels.from, value: before }]),
      { label: labels.to, value: `${to.name}, ${to.email}` },
      ...(proposal.standsIn ? [standInRow(proposal.standsIn, "vi")] : []),
      { label: messages.reason, value: proposal.reason },
      { label: messages.by, value: proposal.by.name },
      { label: messages.until, value: formatDateTime(proposal.expires, "vi") },
    ],
  };
}

/**
 * Builds the email that asks a second approver to approve a new seat holder, a corrected record or a passkey removal.
 */
export function seatProposedMail(facts: ProposalMailContext, to: Person, link: string): Mail {
  const { proposal } = facts;
  const { button, ifUnanswered } = messages.proposed;
  const { subject, intro } = introduceProposal(proposal);
  return buildRoleMail("seat-proposed", `seat-proposed-${proposal.id}`, to, subject, [
    paragraph(intro),
    proposalRows(facts),
    { kind: "button", label: button, url: link },
    paragraph(ifUnanswered(proposal.renewal === "allowed")),
  ]);
}

function introduceProposal({ by, corrects, expires, from, removes, seat }: Proposal) {
  const { record, lostPasskeys } = messages;
  const until = formatShortDate(expires.slice(0, 10));
  if (corrects) return { subject: record.subject(until, corrects.name), intro: record.proposedIntro(by.name) };
  if (removes) return { subject: lostPasskeys.subject(until, by.name), intro: lostPasskeys.proposedIntro(by.name) };

  const { subject, proposedIntro } = from === undefined ? messages.added : messages.proposed;
  return { subject: subject(until, roleName(seat)), intro: proposedIntro(by.name) };
}

/** Builds the email that tells the proposer that their proposal was refused. */
export function seatRefusedMail(facts: ProposalMailContext, to: Person, by: string): Mail {
  const { proposal } = facts;
  const id = `seat-refused-${proposal.id}`;
  if (proposal.removes === "passkeys") {
    const { subject, intro } = messages.lostPasskeys.refused;
    return buildRoleMail("seat-refused", id, to, subject, [paragraph(intro(by))]);
  }

  const seatMessages = proposal.from === undefined ? messages.added : messages;
  const { subject, intro } = (proposal.corrects ? messages.record : seatMessages).refused;
  const topic = proposal.corrects?.name ?? roleName(proposal.seat);
  return buildRoleMail("seat-refused", id, to, subject(topic), [paragraph(intro(by)), proposalRows(facts)]);
}

/** A completed hand-over of a seat. `occasion` is its idempotency key. */
type HandOverMailInput = {
  readonly seat: Seat;
  readonly organisation: string;
  readonly from: Person;
  readonly next: Person;
  readonly day: string;
  readonly occasion: string;
  readonly publicUrl: string;
};

/** Builds the two hand-over emails, to the outgoing holder and to the successor. */
export function handOverMails({ seat, organisation, from, next, day, occasion, publicUrl }: HandOverMailInput): Mail[] {
  const facts: MailBlock = {
    kind: "facts",
    rows: [...seatRows(seat, organisation), { label: messages.since, value: formatLongDate(day, "vi") }],
  };
  const buildMail = (
    to: Person,
    { subject, ifUnexpected }: typeof messages.outgoing | typeof messages.incoming,
    introText: string,
    ...buttons: MailBlock[]
  ) =>
    buildRoleMail("seat-changed", `seat-changed-${occasion}`, to, subject(roleName(seat)), [
      paragraph(introText),
      facts,
      ...buttons,
      paragraph(ifUnexpected),
    ]);
  const siteButton: MailBlock = { kind: "button", label: messages.openSite, url: publicUrl };
  return [
    buildMail(from, messages.outgoing, messages.outgoing.intro(formatShortDate(day), `${next.name} (${next.email})`)),
    buildMail(next, messages.incoming, messages.incoming.intro(formatShortDate(day), from.name), siteButton),
  ];
}

export const markUrgent = (mail: Mail): Mail => ({
  ...mail,
  subject: `Gấp: đang bỏ phiếu – ${mail.subject}`.slice(0, 200),
});
