import type { Mail } from "#schemas/messaging/mail.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import type { FollowUpKind } from "#schemas/work/follow-up.ts";

/** A check that throws to abort a registry write. No other logged change can happen between the check and the write. */
export type Precondition = () => Promise<void>;

/** A phone number that changes in the same transaction as a logged change. It is not logged itself. */
export type PhoneChange = { readonly personId: string; readonly phone: string };

/** The context of a logged seat change: the actor, the facts to log, and the proposal that the change answers. */
export type SeatChangeContext<Facts> = {
  readonly actor: Actor;
  readonly facts: Facts;
  readonly precondition?: Precondition | undefined;
  readonly proposal?: Proposal | undefined;
  /** Queued in the same transaction, so that a seat never changes without a notification. */
  readonly mails?: readonly Mail[];
  /** What the sweep finishes if the request dies after this change. Its record is the logged event. */
  readonly followUp?: FollowUpKind | undefined;
};
